fill:
  wrong:
    - { do: [kubectl scale deployment/sleepy --replicas=5], meets: failed, undo: [kubectl scale deployment/sleepy --replicas=6] }
  sees: [CPU(%)]
pack:
  wrong:
    - { do: [kubectl scale deployment/sleepy --replicas=9], meets: wanted }
    - do:
        - kubectl set resources deployment/sleepy --requests=cpu=1000m
        - { passed: ready }
      meets: largest
  values: { cpu: "1333" }
strategy:
  wrong:
    - { do: [kubectl scale deployment/sleepy --replicas=3], meets: chosen }
  instead:
    - kubectl apply -f files/packed.yaml
    - { passed: ready }
    - kubectl get pods -o custom-columns=NAME:metadata.name,NODE:spec.nodeName
limit:
  sees: [OOMKilled]
enough:
  wrong:
    - { do: [kubectl set resources deployment/report --limits=memory=4Gi], meets: limit }
  first:
    - { file: files/report.yaml, replace: "memory: 100Mi", with: "memory: 300Mi" }
write:
  also:
    - do:
        - file: files/api.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: api }
            spec:
              replicas: 2
              selector: { matchLabels: { tier: back } }
              template:
                metadata: { labels: { tier: back } }
                spec:
                  containers:
                    - name: server
                      image: docker.io/library/nginx:1.27
                      resources: { limits: { cpu: 1, memory: 0.125Gi }, requests: { cpu: 0.25, memory: 67108864 } }
        - kubectl apply -f files/api.yaml
      undo: [kubectl delete -f files/api.yaml]
    - do:
        - { file: files/api.yaml, from: solutions/api.yaml, replace: "              cpu: 250m\n", with: "" }
        - { file: files/api.yaml, replace: "limits:", with: "limits:\n              cpu: 250m" }
        - kubectl apply -f files/api.yaml
      undo: [kubectl delete -f files/api.yaml]
  wrong:
    - do:
        - { file: files/api.yaml, from: solutions/api.yaml, replace: "250m", with: "250" }
        - kubectl apply -f files/api.yaml
      meets: cpu
    - do:
        - { file: files/api.yaml, from: solutions/api.yaml, replace: "64Mi", with: "64M" }
        - kubectl apply -f files/api.yaml
      meets: memory
    - do:
        - { file: files/api.yaml, from: solutions/api.yaml, replace: "            limits:\n              memory: 128Mi\n", with: "" }
        - kubectl apply -f files/api.yaml
      meets: limit
  first:
    - { file: files/api.yaml, from: solutions/api.yaml }
