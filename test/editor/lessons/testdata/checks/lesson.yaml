# Has the check that no lesson uses yet, so that it is tried on a real cluster.
id: checks
minutes: 1
namespace: checks
start: [start/web.yaml]
steps:
  - id: outside
    type: do
    commands:
      - { run: "kubectl port-forward pod/web 18473:80", keepsRunning: true }
    checks:
      - { id: page, http: "http://localhost:18473", contains: "Welcome to nginx" }
    keeps:
      - id: scene
        object: pods/web
        equals: { spec.containers.0.env.0.value: yes, spec.volumes.0.secret.defaultMode: 0400 }
