blind:
  wrong:
    - { do: [kubectl get pods], meets: asked }
  sees: ["I'm not well. Please restart me!"]
back:
  wrong:
    - { do: [kubectl exec client -- touch /tmp/ready], meets: endpoints }
    - do:
        - kubectl delete pod {{shop}} --now
        - { passed: endpoints }
      meets: same
      solve:
        - { speed: 3 }
        - kubectl exec deploy/shop -- sh -c "sleep 3; rm /tmp/ready; sleep 3; touch /tmp/ready"
deaf:
  instead:
    - kubectl apply -f files/deaf.yaml
    - kubectl wait --for=condition=Ready pod/deaf
    - { speed: 10 }
    - kubectl delete pod deaf
complete:
  first:
    - { file: files/cache.yaml, replace: "port: ___", with: "port: 6379" }
    - { file: files/cache.yaml, replace: "periodSeconds: ___", with: "periodSeconds: 2" }
    - { file: files/cache.yaml, replace: "failureThreshold: ___", with: "failureThreshold: 4" }
write:
  wrong:
    - do:
        - { file: files/docs.yaml, from: solutions/docs.yaml, replace: "path: /index.html", with: "path: /healthz" }
        - kubectl apply -f files/docs.yaml
      meets: page
    - do:
        - { file: files/docs.yaml, from: solutions/docs.yaml, replace: "tcpSocket:\n              port: 80", with: "tcpSocket:\n              port: 8080" }
        - kubectl apply -f files/docs.yaml
      meets: socket
    - do:
        - { file: files/docs.yaml, from: solutions/docs.yaml, replace: "failureThreshold: 5", with: "periodSeconds: 5" }
        - kubectl apply -f files/docs.yaml
      meets: failures
  also:
    - do:
        - file: files/docs.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: docs }
            spec:
              replicas: 2
              selector: { matchLabels: { site: manual } }
              template:
                metadata: { labels: { site: manual } }
                spec:
                  containers:
                    - name: server
                      image: nginx:alpine
                      ports: [{ name: web, containerPort: 80 }]
                      livenessProbe: { tcpSocket: { port: web }, failureThreshold: 5, initialDelaySeconds: 3 }
                      readinessProbe: { httpGet: { path: /index.html, port: web }, periodSeconds: 2 }
        - kubectl apply -f files/docs.yaml
      undo: [kubectl delete deployment docs]
  first:
    - { file: files/docs.yaml, from: solutions/docs.yaml }
startup:
  wrong:
    - do:
        - kubectl apply -f files/slow.yaml
        - { speed: 10 }
        - { run: kubectl describe pod -l app=slow, until: failed liveness probe }
      meets: patient
    - do:
        - { file: files/slow.yaml, from: solutions/slow.yaml, replace: "Threshold: 30", with: "Threshold: 5" }
        - kubectl apply -f files/slow.yaml
      meets: patient
    - do:
        - { file: files/slow.yaml, from: files/slow.yaml, replace: "livenessProbe:", with: "startupProbe:\n            failureThreshold: 30" }
        - kubectl apply -f files/slow.yaml
      meets: live
  first:
    - { file: files/slow.yaml, from: solutions/slow.yaml }
  more: [{ speed: 10 }]
