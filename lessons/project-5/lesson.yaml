id: project-5
milestone: 5
namespace: guestbook
steps:
  - id: handover
    type: read
  - id: release
    type: do
    files: [files/api.yaml]
    solution: [solutions/api.yaml]
    examples: ["lesson:probes/liveness", "lesson:rollout/zero-downtime"]
    commands:
      - { run: kubectl apply -f api.yaml, shown: "" }
    checks:
      - { id: trial, trial: release }
    objects:
      - { id: ingress, object: ingresses.networking.k8s.io, prefer: size(object.status.loadBalancer.ingress) > 0 }
