agent:
  more: [{ run: kubectl logs -l app=agent, until: node-1 is up }]
skip:
  values: { key: gpu }
  wrong:
    - { do: [kubectl cordon node-8], meets: closed, undo: [kubectl uncordon node-8] }
    - { do: ["kubectl taint node node-8 gpu:NoSchedule"], meets: gone, undo: ["kubectl taint node node-8 gpu-"] }
tolerate:
  wrong:
    - { do: [kubectl apply -f files/agent.yaml], meets: back }
  first:
    - { file: files/agent.yaml, replace: "key: other-work", with: "key: {{key}}" }
write:
  also:
    - do:
        - file: files/cache.yaml
          text: |
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: { name: cache }
            spec:
              selector: { matchExpressions: [{ key: tier, operator: Exists }] }
              template:
                metadata: { labels: { tier: memory } }
                spec:
                  tolerations: [{ operator: Exists, effect: NoExecute }]
                  containers: [{ name: redis, image: "docker.io/library/redis:7" }]
        - kubectl apply -f files/cache.yaml
      undo: [kubectl delete -f files/cache.yaml]
  wrong:
    - do:
        - { file: files/cache.yaml, from: solutions/cache.yaml, replace: "DaemonSet", with: "Deployment" }
        - kubectl apply -f files/cache.yaml
      meets: kind
      undo: [kubectl delete deployment cache]
    - do:
        - { file: files/cache.yaml, from: solutions/cache.yaml, replace: "redis:7", with: "reids:7" }
        - kubectl apply -f files/cache.yaml
      meets: image
    - do:
        - { file: files/cache.yaml, from: solutions/cache.yaml, replace: "operator: Exists", with: "effect: NoSchedule" }
        - kubectl apply -f files/cache.yaml
      meets: taint
  first:
    - { file: files/cache.yaml, from: solutions/cache.yaml }
