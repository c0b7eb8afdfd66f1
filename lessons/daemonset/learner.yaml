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
    - { file: files/agent.yaml, replace: "key: other-work", with: "key: gpu" }
