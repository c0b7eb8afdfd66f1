id: manifest
minutes: 10
namespace: manifest
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [two, error, one]
    right: one
  - id: four-fields
    type: do
    view: objects
    about: mine
    files: [files/web.yaml]
    commands:
      - kubectl explain deployment
      - { run: kubectl apply -f files/web.yaml, shown: "" }
    ask:
      - { id: name, pattern: "[a-z][a-z0-9]{1,19}" }
    objects:
      - { id: mine, object: "deployments.apps/{{name}}" }
    checks:
      - { id: there, object: "deployments.apps/{{name}}" }
      - { id: ready, pods: app=web, ready: 2 }
    covers: [desired-state-objects, apiversion-kind-metadata, nginx-deployment-line]
  - id: twice
    type: do
    about: mine
    guess: guess
    files: [files/web.yaml]
    commands:
      - { run: kubectl apply -f files/web.yaml, shown: "" }
      - kubectl diff -f files/web.yaml
    checks:
      - { id: compared, request: { command: kubectl diff, resource: deployments, namespace: manifest } }
      - { id: changed, object: "deployments.apps/{{name}}", equals: { spec.replicas: 3 } }
      - { id: ready, pods: app=web, ready: 3 }
  - id: typo
    type: observe
    view: inside
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    files: [files/typo.yaml]
    commands:
      - { run: kubectl apply -f files/typo.yaml, shown: "" }
    options: [kind, value, field]
    right: field
    checks:
      - { id: refused, request: { resource: deployments, namespace: manifest, code: 400 } }
  - id: tab
    type: repair
    view: apps
    files: [files/notes.yaml]
    commands:
      - { run: kubectl apply -f files/notes.yaml, shown: "" }
    checks:
      - { id: there, object: configmaps/notes, equals: { data.course: kubernetes } }
  - id: recap
    type: recap
    questions:
      - { id: gone, options: [stays, deleted], right: stays }
