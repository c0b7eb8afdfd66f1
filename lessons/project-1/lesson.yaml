id: project-1
milestone: 1
namespace: guestbook
steps:
  - id: plan
    type: read
  - id: pods
    type: do
    files: [files/web.yaml]
    solution: [solutions/web.yaml]
    examples: ["lesson:manifest/line-by-line"]
    commands:
      - { run: kubectl apply -f web.yaml, shown: "" }
    checks:
      - { id: image, object: deployments.apps/web, equals: { spec.template.spec.containers.0.image: "guestbook-web:1", spec.template.metadata.labels.app: web } }
      - { id: ready, podsOf: deployments.apps/web, ready: 2, updated: true }
    mistakes:
      - { id: pull, object: deployments.apps/web, equals: { spec.template.spec.containers.0.image: "guestbook-web:1", spec.template.spec.containers.0.imagePullPolicy: Always } }
  - id: service
    type: do
    files: [files/web-service.yaml]
    solution: [solutions/web-service.yaml]
    examples: ["lesson:expose/why-services"]
    commands:
      - { run: kubectl apply -f web-service.yaml, shown: "" }
    checks:
      - { id: endpoints, endpoints: web, of: deployments.apps/web, ready: 2, port: 80 }
      - { id: trial, trial: page }
