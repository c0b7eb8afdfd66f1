id: raft
namespace: raft
usesWholeCluster: true
controlPlanes: 3
steps:
  - id: guess
    type: predict
    options: [oldest, named, votes]
    right: votes
  - id: roles
    type: observe
    view: etcd
    commands:
      - kubectl get raftmembers
    objects:
      - { id: first, object: raftmembers.lab.drydock.dev -l role=leader }
    checks:
      - { id: leader, answer: raftmembers.lab.drydock.dev -l role=leader, path: metadata.name }
    covers: [distributed-highly-available]
  - id: election
    type: do
    problems: [member-out]
    guess: guess
    files: [files/stop.yaml]
    commands:
      - { run: "kubectl patch raftmember {{first}} --type=merge --patch-file=files/stop.yaml", hasButton: true }
      - kubectl get raftmembers
    objects:
      - { id: second, object: raftmembers.lab.drydock.dev -l role=leader }
    options: [same, higher]
    right: higher
    checks:
      - { id: stopped, object: "raftmembers.lab.drydock.dev/{{first}}", equals: { spec.state: Stopped } }
      - { id: elected, object: raftmembers.lab.drydock.dev -l role=leader, equals: { status.reachable: true }, after: stopped }
  - id: why-a-leader
    type: read
    problems: [member-out]
    covers: [raft, election-votes-new]
  - id: replicate
    type: do
    problems: [member-out]
    afterRestart:
      - "kubectl patch raftmember {{first}} --type=merge --patch-file=files/stop.yaml"
    ask:
      - { id: word, pattern: "[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?" }
    commands:
      - { run: "kubectl create configmap note --from-literal=word={{word}}", hasButton: true }
      - kubectl get raftentries --field-selector spec.origin=Person
    options: [one, two, three]
    right: two
    checks:
      - { id: written, object: configmaps/note, equals: { data.word: "{{word}}" } }
    keeps:
      - { id: down, object: "raftmembers.lab.drydock.dev/{{first}}", equals: { spec.state: Stopped } }
    covers: [leader-writes-followers]
  - id: back
    type: do
    scroll: top
    afterRestart:
      - run: "kubectl patch raftmember {{first}} --type=merge --patch-file=files/stop.yaml"
        unless: "kubectl patch raftmember {{first}} --type=merge --patch-file=files/start.yaml"
    commands:
      - { run: "kubectl patch raftmember {{first}} --type=merge --patch-file=files/start.yaml", hasButton: true }
      - kubectl get configmap note -o yaml
    options: [leader, follower]
    right: follower
    checks:
      - { id: joined, object: "raftmembers.lab.drydock.dev/{{first}}", equals: { status.reachable: true, status.lag: 0 } }
    covers: [same-masters]
  - id: four-properties
    type: do
    files: [files/slow.yaml]
    commands:
      - { run: "kubectl patch raftmember {{first}} --type=merge --patch-file=files/slow.yaml", hasButton: true }
      - kubectl label configmap note checked=yes
    options: [waits, quick]
    right: quick
    checks:
      - { id: slow, object: "raftmembers.lab.drydock.dev/{{first}}", has: [spec.links.0.delay] }
      - { id: written, object: configmaps/note, equals: { metadata.labels.checked: "yes" }, after: slow, inOrder: true }
  - id: consensus
    type: read
    covers: [rsm-consensus-safety]
  - id: recap
    type: recap
    questions:
      - { id: answer, options: [leader, majority, all], right: majority }
      - { id: scenario, options: [fails, merged, wins], right: fails }
