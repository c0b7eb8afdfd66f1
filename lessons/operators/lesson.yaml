id: operators
added: 2
namespace: operators
start: [start/crd.yaml, start/client.yaml]
broken: [start/blog.yaml] # without the operator, it gets no pods
resources:
  - customresourcedefinitions.apiextensions.k8s.io/websites.learn.example.com
  - customresourcedefinitions.apiextensions.k8s.io/backups.learn.example.com
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [pods, stored, refused]
    right: stored
  - id: discover
    type: observe
    commands:
      - kubectl get crds
      - kubectl get websites -o yaml
    checks:
      - { id: message, answer: websites.learn.example.com/blog, path: spec.message }
  - id: create
    type: do
    rows: 18
    guess: guess
    files: [files/shop.yaml]
    commands:
      - { run: kubectl explain website.spec, shown: "" }
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
      - { run: kubectl get pods, shown: "" }
    options: [two, none]
    right: none
    checks:
      - { id: stored, object: websites.learn.example.com/shop, equals: { spec.replicas: 2 } }
  - id: kind-and-controller
    type: read
  - id: install
    type: do
    view: objects
    about: deployments.apps/shop
    files: [files/operator.yaml]
    commands:
      - { run: kubectl apply -f files/operator.yaml, shown: "" }
      - { run: "kubectl exec client -- curl -sS http://shop", hasButton: true }
    checks:
      - { id: pods, pods: site=shop, ready: 2 }
      - { id: answers, packet: "from=client,to=shop,sent=true,verdict=Delivered", after: pods }
  - id: reconcile
    type: do
    files: [files/shop.yaml]
    commands:
      - { run: kubectl scale deployment/shop --replicas=3, shown: "" }
      - { run: kubectl get deployments, shown: "" }
    checks:
      - { id: wanted, object: websites.learn.example.com/shop, equals: { spec.replicas: 3 } }
      - { id: pods, pods: site=shop, ready: 3, after: wanted }
  - id: versions
    type: do
    layout: editor
    files: [files/old.yaml]
    commands:
      - { run: kubectl apply -f files/old.yaml, shown: "" }
      - kubectl api-resources --api-group=policy
    checks:
      - { id: budget, object: poddisruptionbudgets.policy/shop, equals: { spec.maxUnavailable: 1, spec.selector.matchLabels.site: shop } }
  - id: inside-a-crd
    type: read
  - id: write
    type: do
    files: [files/backup-crd.yaml, files/website-crd.yaml]
    solution: [solutions/backup-crd.yaml]
    examples: [inside-a-crd]
    commands:
      - { run: kubectl apply -f files/backup-crd.yaml, shown: "" }
    checks:
      - { id: defined, object: customresourcedefinitions.apiextensions.k8s.io/backups.learn.example.com, equals: { spec.names.kind: Backup, spec.scope: Namespaced } }
      - { id: accepts, exec: 'sh -c "$TRY_BACKUP" 7; sh -c "$TRY_BACKUP" 30', from: run=client, contains: 201 201, after: defined }
      - { id: refuses, exec: 'sh -c "$TRY_BACKUP" 31; sh -c "$TRY_BACKUP" 1.5', from: run=client, contains: 422 422, after: accepts }
    mistakes:
      - id: fixed
        cel: object.spec.scope != 'Namespaced' || object.spec.names.kind != 'Backup'
        of: customresourcedefinitions.apiextensions.k8s.io/backups.learn.example.com
  - id: recap
    type: recap
    questions:
      - { id: acts, options: [crd, controller, server], right: controller }
      - { id: scenario, options: [unattended, down, unknown], right: unattended }
