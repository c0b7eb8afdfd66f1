id: manifest
namespace: manifest
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [two, error, one]
    right: one
  - id: yaml
    type: read
  - id: four-fields
    type: do
    scroll: top
    view: objects
    about: mine
    layout: editor
    rows: 13
    files: [files/web.yaml]
    commands:
      - kubectl explain deployment.spec.replicas
      - { run: kubectl apply -f files/web.yaml, shown: "" }
    ask:
      - { id: name, pattern: "[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?" }
    objects:
      - { id: mine, object: "deployments.apps/{{name}}" }
    checks:
      - { id: there, object: "deployments.apps/{{name}}" }
      - { id: ready, podsOf: "deployments.apps/{{name}}", ready: 2 }
    keeps:
      - { id: file, after: there, file: files/web.yaml, contains: Deployment }
    covers: [apiversion-kind-metadata]
  - id: line-by-line
    type: read
    covers: [nginx-deployment-line]
  - id: twice
    type: do
    about: mine
    guess: guess
    files: [files/web.yaml]
    commands:
      - { run: kubectl apply -f files/web.yaml, shown: "" }
      - kubectl diff -f files/web.yaml
    objects:
      - id: mine # a new name in the file makes a second Deployment
        object: deployments.apps
        prefer: >-
          object.spec.replicas == 3 &&
          others.all(d, d.metadata.name != '{{name}}' || d.metadata.creationTimestamp <= object.metadata.creationTimestamp)
    checks:
      - { id: compared, request: { command: kubectl diff, resource: deployments, namespace: manifest } }
      - { id: changed, object: "deployments.apps/{{mine}}", equals: { spec.replicas: 3 }, after: compared, inOrder: true }
      - { id: ready, podsOf: "deployments.apps/{{mine}}", ready: 3 }
  - id: apply-or-create
    type: read
    covers: [desired-state-objects]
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
    optional: true
    view: apps
    files: [files/notes.yaml]
    commands:
      - { run: kubectl apply -f files/notes.yaml, shown: "" }
    checks:
      - { id: there, object: configmaps/notes, equals: { data.course: kubernetes } }
  - id: complete
    type: do
    layout: editor
    rows: 13
    added: 1
    view: objects
    about: deployments.apps/hello
    files: [files/hello.yaml]
    commands:
      - kubectl explain deployment.spec.template.spec.containers.ports --recursive
      - { run: kubectl apply -f files/hello.yaml, shown: "" }
    checks:
      - { id: port, object: deployments.apps/hello, equals: { spec.template.spec.containers.0.ports.0.containerPort: 80 } }
  - id: draft
    type: observe
    added: 1
    commands:
      - kubectl create deployment draft --image=nginx --dry-run=client -o yaml
    options: [created, printed, paused]
    right: printed
  - id: write
    type: do
    added: 1
    view: objects
    about: deployments.apps/blog
    files: [files/blog.yaml]
    solution: [solutions/blog.yaml]
    examples: [line-by-line]
    commands:
      - { run: kubectl apply -f files/blog.yaml, shown: "" }
    checks:
      - id: image
        cel: >-
          object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)httpd(:|$)'))
        of: deployments.apps/blog
      - id: port
        cel: >-
          object.spec.template.spec.containers.exists(c, c.?ports.orValue([]).exists(p, p.containerPort == 80))
        of: deployments.apps/blog
      - id: ready
        after: image
        cel: >-
          object.status.observedGeneration == object.metadata.generation
          && [object.spec.replicas, object.status.replicas, object.status.updatedReplicas, object.status.readyReplicas].all(n, n == 2)
        of: deployments.apps/blog
    mistakes:
      - id: other-image
        cel: >-
          !object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)httpd(:|$)'))
        of: deployments.apps/blog
      - id: count
        cel: >-
          object.spec.replicas != 2
        of: deployments.apps/blog
      - id: no-port
        cel: >-
          !object.spec.template.spec.containers.exists(c, c.?ports.orValue([]).exists(p, p.containerPort == 80))
        of: deployments.apps/blog
  - id: recap
    type: recap
    questions:
      - { id: gone, options: [stays, deleted], right: stays }
      - { id: scenario, options: [both, renamed, refused], right: both }
