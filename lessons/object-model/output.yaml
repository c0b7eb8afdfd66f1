whole:
  - { of: -o yaml, show: [".. metadata:", " name: .. namespace:", " spec:", " replicas:", " template: .. availableReplicas:"], mark: restartPolicy }
spec-status:
  - { of: -o yaml, show: [".. metadata:", " spec: .. image:", "nodeName:", " status:", "phase: .. podIP:"], mark: "podIP:" }
edit:
  - { of: edit, hide: Waiting for you }
describe:
  - { of: describe deploy, show: ["Name:", "Selector: .. Replicas:", "Events: .."], mark: "Events:", ignore: Scaled down }
  - { of: describe service, mark: "Endpoints:" }
