id: etcd-keys
namespace: bakery
start: [start/kubia.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [address, registry, table]
    right: registry
  - id: keys
    type: observe
    rows: 16
    guess: guess
    commands:
      - etcdctl get /registry --prefix --keys-only
      - etcdctl get /registry/pods --prefix --keys-only
      - { run: etcdctl get /registry/pods/b --prefix --keys-only, isQuoted: true }
    options: [namespace, node]
    right: namespace
    checks:
      - { id: listed, etcd: get --prefix /registry/pods }
  - id: why-etcd
    type: read
    covers: [state-data, no-schema-no, distributed-key-value, light-fast-exact]
  - id: value
    view: etcd
    type: do
    rows: 18
    commands:
      - etcdctl get /registry/pods/bakery/kubia
    objects:
      - { id: pod, object: pods/kubia }
    checks:
      - { id: read, etcd: get /registry/pods/bakery/kubia (found) }
      - { id: node, answer: pods/kubia, path: spec.nodeName }
    covers: [pod-under-key]
  - id: watch
    type: do
    view: inside
    about: { object: pods/etcd-node-1, namespace: kube-system }
    rows: 16
    ask:
      - { id: bread, pattern: "[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?" }
    commands:
      - { run: etcdctl watch /registry/configmaps/bakery --prefix, keepsRunning: true }
      - "kubectl create configmap menu --from-literal=today={{bread}}"
      - kubectl get configmap menu
    options: [both, create]
    right: create
    checks:
      - { id: watching, etcd: watch --prefix /registry/configmaps }
      - { id: created, object: configmaps/menu, equals: { data.today: "{{bread}}" }, after: watching, inOrder: true }
      - { id: read, request: { command: kubectl get, resource: configmaps, namespace: bakery } }
    covers: [watch, written-etcd]
  - id: ttl
    type: do
    ask:
      - { id: lease, pattern: "[0-9a-f]{16}" }
    commands:
      - etcdctl lease grant 90
      - "etcdctl put note hi --lease={{lease}}"
      - "etcdctl lease timetolive {{lease}}"
      - etcdctl get note
    checks:
      - { id: tied, etcd: put --lease note }
      - { id: gone, etcd: get note (not found), after: tied }
    mistakes:
      - { id: forever, etcd: put note }
    covers: [ttl]
  - id: only-door
    type: do
    about: { object: pods/etcd-node-1, namespace: kube-system }
    commands:
      - { run: etcdctl del /registry/configmaps/bakery/menu, shown: "" }
      - { run: kubectl get configmaps, shown: "" }
    checks:
      - { id: direct, etcd: del /registry/configmaps/bakery/menu (found) }
      - { id: gone, after: direct, absent: configmaps/menu }
    mistakes:
      - { id: api, request: { verb: delete, resource: configmaps, name: menu, code: 200 } }
  - id: depends
    type: read
    covers: [alone-talks-etcd]
  - id: recap
    type: recap
    view: apps
    questions:
      - { id: restart, options: [file, api, etcd], right: api }
      - { id: scenario, options: [secrets, rows, nothing], right: secrets }
