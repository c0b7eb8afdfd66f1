id: quorum
namespace: quorum
usesWholeCluster: true
controlPlanes: 1
start: [start/shop.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [down, frozen, fine]
    right: frozen
  - id: three
    type: do
    view: inside
    rows: 16
    commands:
      - { run: kubectl scale controlplane lab --replicas=3, shown: "" }
      - { run: kubectl get pods -n kube-system, shown: "" }
      - kubectl cluster-info
    options: [one, three]
    right: one
    checks:
      - { id: three, object: controlplanes.lab.drydock.dev/lab, equals: { spec.replicas: 3, status.readyReplicas: 3 } }
    mistakes:
      - { id: five, object: controlplanes.lab.drydock.dev/lab, equals: { spec.replicas: 5 } }
  - id: high-availability
    type: read
    covers: [scales-out, least-three-masters, load-balancer-front]
  - id: one-down
    type: do
    problems: [member-out]
    files: [files/stop.yaml]
    ask:
      - { id: word, pattern: "[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?" }
    commands:
      - run: kubectl patch raftmember etcd-3 --type=merge --patch-file=files/stop.yaml
        hasButton: true
      - { run: "kubectl create configmap order --from-literal=item={{word}}", hasButton: true }
    objects:
      - { id: member, object: raftmembers.lab.drydock.dev/etcd-3 }
    checks:
      - { id: stopped, object: raftmembers.lab.drydock.dev/etcd-3, equals: { spec.state: Stopped } }
      - { id: written, object: configmaps/order, equals: { data.item: "{{word}}" }, after: stopped, inOrder: true }
    keeps:
      - { id: second, object: raftmembers.lab.drydock.dev/etcd-2, equals: { spec.state: Running } }
    covers: [distributed-highly-available]
  - id: two-down
    type: do
    problems: [no-quorum]
    rows: 16
    afterRestart:
      - kubectl patch raftmember etcd-3 --type=merge --patch-file=files/stop.yaml
    view: etcd
    guess: guess
    commands:
      - { run: kubectl patch raftmember etcd-2 --type=merge --patch-file=files/stop.yaml, shown: "" }
      - { run: kubectl scale deployment/shop --replicas=3, shown: "" }
      - { run: "curl http://localhost:{{shop.spec.ports.0.nodePort}}", hasButton: true }
    objects:
      - { id: shop, object: services/shop }
    options: [forbidden, timeout, refused]
    right: timeout
    checks:
      - { id: lost, object: controlplanes.lab.drydock.dev/lab, equals: { status.hasQuorum: false } }
      - { id: failed, request: { command: kubectl scale, resource: deployments, code: 500 }, after: lost }
      - { id: answers, http: "http://localhost:{{shop.spec.ports.0.nodePort}}", contains: nginx, after: failed }
    keeps:
      - { id: third, object: raftmembers.lab.drydock.dev/etcd-3, equals: { spec.state: Stopped } }
    mistakes:
      - { id: all, object: raftmembers.lab.drydock.dev/etcd-1, equals: { spec.state: Stopped } }
    covers: [master-lost]
  - id: split-brain
    type: read
    problems: [no-quorum]
  - id: heal
    type: do
    scroll: top
    problems: [member-out]
    afterRestart:
      - run: kubectl patch raftmember etcd-3 --type=merge --patch-file=files/stop.yaml
        unless: kubectl patch raftmember etcd-3 --type=merge --patch-file=files/start.yaml
      - kubectl patch raftmember etcd-2 --type=merge --patch-file=files/stop.yaml
    files: [files/start.yaml]
    commands:
      - { run: kubectl patch raftmember etcd-3 --type=merge --patch-file=files/start.yaml, shown: "" }
      - kubectl get configmap order -o yaml
      - { run: kubectl scale deployment/shop --replicas=4, shown: "" }
    checks:
      - { id: started, object: raftmembers.lab.drydock.dev/etcd-3, equals: { spec.state: Running } }
      - { id: back, object: controlplanes.lab.drydock.dev/lab, equals: { status.hasQuorum: true } }
      - { id: scaled, podsOf: deployments.apps/shop, ready: 4, after: back }
    keeps:
      - { id: order, object: configmaps/order }
  - id: four
    type: observe
    problems: [member-out]
    commands:
      - kubectl get controlplane lab
    questions:
      - { id: needed, options: [two, three, four], right: three }
      - { id: spare, options: [one, two], right: one }
  - id: recap
    type: recap
    problems: [member-out]
    questions:
      - { id: stays, options: [scale, serve, replace], right: serve }
      - { id: scenario, options: [three, even, five], right: three }
