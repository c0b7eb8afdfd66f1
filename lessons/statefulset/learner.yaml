own-disk:
  values: { word: harbour }
  wrong:
    - { do: ['kubectl exec web-2 -- sh -c "echo harbour > index.html"'], meets: written, undo: [kubectl exec web-2 -- rm index.html] }
  sees: ["{{word}}", 403 Forbidden]
  more: [{ run: kubectl exec web-0 -- curl -sS web-2.web, until: Forbidden }]
same-name:
  instead:
    - kubectl delete pod web-1
    - { run: kubectl exec web-0 -- curl -sS web-1.web, until: "{{word}}" }
down:
  wrong:
    - { do: [kubectl delete pod web-2], meets: size }
  sees: [www-web-2]
complete:
  wrong:
    - { do: [kubectl apply -f files/wiki.yaml], meets: headless }
    - do:
        - { file: files/wiki.yaml, from: solutions/wiki.yaml, replace: "serviceName: members", with: "serviceName: wiki" }
        - kubectl apply -f files/wiki.yaml
      meets: service
      undo: [kubectl delete statefulset wiki]
  first:
    - { file: files/wiki.yaml, from: solutions/wiki.yaml }
write:
  also:
    - do:
        - file: files/db.yaml
          text: |
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: db }
            spec:
              serviceName: db
              replicas: 2
              podManagementPolicy: Parallel
              selector: { matchExpressions: [{ key: tier, operator: In, values: [store] }] }
              template:
                metadata: { labels: { tier: store, team: shop } }
                spec:
                  containers:
                    - name: redis
                      image: redis:7
                      ports: [{ name: redis, containerPort: 6379 }]
                      volumeMounts: [{ name: disk, mountPath: /data/ }]
              volumeClaimTemplates:
                - metadata: { name: disk }
                  spec: { accessModes: [ReadWriteOncePod], resources: { requests: { storage: 1024Mi } } }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: db }
            spec: { clusterIP: None, selector: { tier: store }, ports: [{ port: 6379, targetPort: redis }] }
        - kubectl apply -f files/db.yaml
      undo: [kubectl delete -f files/db.yaml]
  wrong:
    - do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "serviceName: db", with: "serviceName: members" }
        - kubectl apply -f files/db.yaml
      meets: service
      undo: [kubectl delete -f files/db.yaml]
    - do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "redis:7", with: redis }
        - kubectl apply -f files/db.yaml
        - { passed: reached }
      meets: image
      undo: [kubectl delete -f files/db.yaml]
    - do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "clusterIP: None", with: "type: ClusterIP" }
        - kubectl apply -f files/db.yaml
      meets: address
      undo: [kubectl delete -f files/db.yaml]
    - do:
        - kubectl delete pvc data-db-0 data-db-1 --ignore-not-found
        - { file: files/db.yaml, from: solutions/db.yaml, replace: 1Gi, with: 2Gi }
        - kubectl apply -f files/db.yaml
        - { passed: reached }
        - kubectl delete -f files/db.yaml
        - { file: files/db.yaml, from: solutions/db.yaml }
        - kubectl apply -f files/db.yaml
        - { passed: reached }
      meets: earlier
      undo: [kubectl delete -f files/db.yaml, kubectl delete pvc data-db-0 data-db-1]
    - do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "/data", with: "/pages" }
        - kubectl apply -f files/db.yaml
      meets: mount
  first:
    - { file: files/db.yaml, from: solutions/db.yaml }
