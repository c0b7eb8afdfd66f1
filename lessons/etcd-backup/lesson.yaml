id: etcd-backup
minutes: 10
namespace: etcd-backup
usesWholeCluster: true
start: [start/shop.yaml]
resources: [namespaces/bookshop]
steps:
  - id: guess
    type: predict
    options: [lost, perhaps, there]
    right: there
  - id: kill
    type: do
    guess: guess
    ask:
      - { id: word, pattern: "[a-z][a-z0-9]{4,15}" }
    commands:
      - { run: "kubectl create configmap note --from-literal=word={{word}}", hasButton: true }
    checks:
      - { id: note, object: configmaps/note, equals: { data.word: "{{word}}" } }
      - { id: killed, restarts: app=witness, after: note }
  - id: log
    type: observe
    commands:
      - "drydock files --find {{word}}"
    options: [output, changes]
    right: changes
    covers: [disk-write-ahead]
  - id: save
    type: do
    view: objects
    about: { object: deployments.apps/web, namespace: bookshop }
    commands:
      - etcdctl snapshot save before.db
      - etcdctl snapshot status before.db -w table
      - drydock restore before.db --dry-run
    objects:
      - { id: shop, object: namespaces/bookshop }
    checks:
      - { id: tried, request: { resource: restores, verb: create, code: 201 } }
    keeps:
      - { id: shop, object: namespaces/bookshop, equals: { status.phase: Active } }
    covers: [backup-must]
  - id: disaster
    type: do
    about: { object: deployments.apps/web, namespace: bookshop }
    commands:
      - { run: kubectl create configmap later, shown: "" }
      - { run: kubectl delete namespace bookshop, shown: "" }
    checks:
      - { id: later, object: configmaps/later }
      - { id: gone, absent: namespaces/bookshop }
    covers: [etcd-data-risk]
  - id: restore
    type: do
    about: { object: deployments.apps/web, namespace: bookshop }
    commands:
      - etcdctl snapshot restore before.db --data-dir restored
      - drydock restore restored
    checks:
      - { id: same, object: namespaces/bookshop, equals: { metadata.uid: "{{shop.metadata.uid}}" } }
      - { id: running, pods: app=web, namespace: bookshop, ready: 2, after: same }
      - { id: later, absent: configmaps/later, after: same }
  - id: recap
    type: recap
    questions:
      - { id: files, options: [back, not], right: not }
