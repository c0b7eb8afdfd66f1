edit:
  wrong:
    - { do: [kubectl scale deployment/kubia --replicas=4], meets: scaled, undo: [kubectl scale deployment/kubia --replicas=2] }
  values: { copies: "4" }
  instead: [{ run: kubectl edit deployment kubia, replace: "replicas: 2", with: "replicas: {{copies}}" }]
describe:
  wrong:
    - { do: ["kubectl get deployment,service"], meets: controller }
