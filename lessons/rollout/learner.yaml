release:
  wrong:
    - { do: ["kubectl set image deployment/kubia kubia=luksa/kubia:v4"], meets: image }
  sees: [This is v2]
stuck:
  wrong:
    - { do: [kubectl rollout status deployment/kubia], meets: failed }
back:
  wrong:
    - { do: [kubectl scale deployment/kubia --replicas=2], meets: image, undo: [kubectl scale deployment/kubia --replicas=3] }
complete:
  first:
    - { file: files/shop.yaml, replace: "maxSurge: ___", with: "maxSurge: 2" }
    - { file: files/shop.yaml, replace: "maxUnavailable: ___", with: "maxUnavailable: 0" }
write:
  wrong:
    - do:
        - { file: files/tickets.yaml, from: solutions/tickets.yaml, replace: "      maxSurge: 0\n", with: "" }
        - kubectl apply -f files/tickets.yaml
      meets: extra
    - do:
        - { file: files/tickets.yaml, from: solutions/tickets.yaml, replace: "maxUnavailable: 1", with: "maxUnavailable: 2" }
        - kubectl apply -f files/tickets.yaml
      meets: missing
    - do:
        - { file: files/tickets.yaml, from: solutions/tickets.yaml, replace: "RollingUpdate\n    rollingUpdate:\n      maxSurge: 0\n      maxUnavailable: 1", with: "Recreate" }
        - kubectl apply -f files/tickets.yaml
      meets: recreate
  also:
    - do:
        - file: files/tickets.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: tickets }
            spec:
              replicas: 3
              strategy: { rollingUpdate: { maxSurge: 0%, maxUnavailable: 50% } }
              selector: { matchLabels: { tier: sales } }
              template:
                metadata: { labels: { tier: sales } }
                spec: { containers: [{ name: main, image: "docker.io/luksa/kubia:v2" }] }
        - kubectl apply -f files/tickets.yaml
      undo: [kubectl delete deployment tickets]
  first:
    - { file: files/tickets.yaml, from: solutions/tickets.yaml }
