keep:
  also:
    - do:
        - kubectl delete deployment db
        - file: files/set.yaml
          text: |
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: db
            spec:
              replicas: 1
              serviceName: db
              volumeClaimTemplates:
                - metadata:
                    name: data
                  spec:
                    accessModes: [ReadWriteOnce]
                    resources:
                      requests:
                        storage: 1Gi
              selector:
                matchLabels:
                  app: db
              template:
                metadata:
                  labels:
                    app: db
                spec:
                  containers:
                    - name: db
                      image: redis:7-alpine
                      args: [--appendonly, "yes", --requirepass, $(DB_PASSWORD)]
                      envFrom:
                        - secretRef:
                            name: db
                      volumeMounts:
                        - name: data
                          mountPath: /data
        - kubectl apply -f set.yaml
        - { trial: data }
      undo:
        - kubectl delete -f set.yaml --cascade=foreground
        - kubectl apply -f db.yaml
  wrong:
    - meets: trial
      do:
        - { trial: data, fails: "After: 0" }
    - meets: trial
      do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "mountPath: /data", with: "mountPath: /var/lib/redis" }
        - kubectl apply -f db.yaml
        - { trial: data, fails: "After: 0" }
    - meets: trial
      do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "persistentVolumeClaim:\n            claimName: db", with: "emptyDir: {}" }
        - kubectl apply -f db.yaml
        - { trial: data, fails: "After: 0" }
    - meets: trial
      do:
        - { file: files/db.yaml, from: solutions/db.yaml, replace: "replicas: 1", with: "replicas: 2" }
        - kubectl apply -f db.yaml
        - { trial: data, fails: "has 2 pods" }
  instead:
    - { file: files/db.yaml, from: solutions/db.yaml }
    - kubectl apply -f db.yaml
    - { trial: data }
