id: etcd-backup
namespace: etcd-backup
usesWholeCluster: true
start: [start/shop.yaml]
resources: [namespaces/bookshop]
nodes:
  files:
    - node-1:/root/backup.db
    - node-1:/var/lib/etcd-restored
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
  - id: why-backup
    type: read
    covers: [disk-write-ahead, backup-must]
  - id: save
    type: do
    view: objects
    about: { object: deployments.apps/web, namespace: bookshop }
    commands:
      - etcdctl snapshot save before.db
      - drydock restore before.db --dry-run
    objects:
      - { id: shop, object: namespaces/bookshop }
    checks:
      - { id: tried, request: { resource: restores, verb: create, code: 201 } }
    keeps:
      - { id: shop, object: namespaces/bookshop, equals: { status.phase: Active } }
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
    rows: 14
    commands:
      - drydock restore before.db
    checks:
      - { id: same, object: namespaces/bookshop, equals: { metadata.uid: "{{shop.metadata.uid}}" } }
      - { id: running, pods: app=web, namespace: bookshop, ready: 2, after: same }
      - { id: later, absent: configmaps/later, after: same }
  - id: node-save
    type: do
    rows: 14
    added: 2
    commands:
      - drydock ssh node-1
      - run: >-
          etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt
          --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/backup.db
        hasButton: true
        isInput: true
      - etcdutl snapshot status /root/backup.db -w table
      - exit
    objects:
      - { id: payment, object: secrets/payment, namespace: bookshop }
    checks:
      - { id: saved, ssh: node-1, exec: test -s /root/backup.db && etcdutl snapshot status /root/backup.db && echo readable, contains: readable }
    keeps:
      - { id: secret, object: secrets/payment, namespace: bookshop }
  - id: unpack
    type: do
    added: 2
    commands:
      - { run: kubectl delete secret payment -n bookshop, shown: "" }
      - drydock ssh node-1
      - etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored
      - exit
      - { run: kubectl get secrets -n bookshop, shown: "" }
    options: [back, missing]
    right: missing
    checks:
      - { id: lost, absent: secrets/payment, namespace: bookshop }
      - { id: folder, ssh: node-1, exec: ls /var/lib/etcd-restored, contains: member }
  - id: how-restore
    type: read
    added: 2
  - id: switch
    type: do
    added: 2
    commands:
      - drydock ssh node-1
      - run: "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
        hasButton: true
      - exit
      - { run: kubectl get secrets -n bookshop, shown: "" }
    checks:
      - id: path
        ssh: node-1
        exec: "grep -E 'path: +.?/var/lib/etcd-restored/?([^-_./a-zA-Z0-9]|$)' /etc/kubernetes/manifests/etcd.yaml"
        contains: /var/lib/etcd-restored
      - { id: back, after: path, object: secrets/payment, namespace: bookshop, equals: { metadata.uid: "{{payment.metadata.uid}}" } }
    mistakes:
      - id: typo
        ssh: node-1
        exec: >-
          cd /etc/kubernetes/manifests && test -s etcd.yaml &&
          ! grep -qE 'path: +.?/var/lib/etcd(-restored)?/?([^-_./a-zA-Z0-9]|$)' etcd.yaml && echo other
        contains: other
  - id: recap
    type: recap
    questions:
      - { id: files, options: [back, not], right: not }
      - { id: scenario, options: [apply, restore, restart], right: apply }
