id: project-8
milestone: 8
minutes: 15
namespace: guestbook
steps:
  - id: stop
    type: do
    files: [files/web.yaml]
    solution: [solutions/web.yaml]
    commands:
      - { run: kubectl apply -f web.yaml, shown: "" }
    checks:
      - { id: probe, object: deployments.apps/web, has: [spec.template.spec.containers.0.readinessProbe] }
      - { id: hook, object: deployments.apps/web, has: [spec.template.spec.containers.0.lifecycle.preStop] }
  - id: drain
    type: do
    files: [files/budgets.yaml, files/api.yaml]
    solution: [solutions/budgets.yaml]
    commands:
      - { run: kubectl apply -f budgets.yaml, shown: "" }
    checks:
      - { id: budgets, of: poddisruptionbudgets.policy, cel: "objects.filter(b, b.status.expectedPods > 0).size() >= 2" }
      - { id: trial, trial: drain }
    objects:
      - { id: ingress, object: ingresses.networking.k8s.io }
