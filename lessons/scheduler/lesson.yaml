id: scheduler
minutes: 13
namespace: scheduler
usesWholeCluster: true
nodeLabels: [disk]
start: [start/tenants.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [first, second, third]
    right: third
    picture: pictures/room.svg
  - id: filter
    type: do
    guess: guess
    files: [files/big.yaml]
    commands:
      - kubectl cordon node-2
      - { run: kubectl apply -f files/big.yaml, shown: "" }
    objects:
      - { id: big, object: pods/big }
    checks:
      - { id: closed, object: nodes/node-2, equals: { spec.unschedulable: true } }
      - { id: placed, condition: Ready, of: pods/big }
    keeps:
      - { id: early, pods: run=big, node: node-2, none: true }
    covers: [node-state-pod, resources-manifest-filtering]
  - id: bind
    type: observe
    view: inside
    about: { object: pods/kube-scheduler-node-1, namespace: kube-system }
    commands:
      - { run: kubectl describe pod big, shown: "" }
    options: [scheduled, pulled, started]
    right: scheduled
    checks:
      - { id: looked, request: { command: kubectl describe, resource: pods, namespace: scheduler, orEvents: true } }
    covers: [sees-new-pods, node-new-pod, node-does-not]
  - id: score
    type: observe
    view: request
    ask:
      - { id: name, pattern: "[a-z][a-z0-9]{1,11}" }
    commands:
      - kubectl uncordon node-2
      - { run: "kubectl run {{name}} --image=nginx", shown: "" }
      - kubectl get schedulingdecisions
    objects:
      - { id: mine, object: "pods/{{name}}" }
    checks:
      - { id: open, object: nodes/node-2, equals: { spec.unschedulable: false } }
      - { id: winner, answer: "pods/{{name}}", path: spec.nodeName }
    covers: [scoring]
  - id: picky
    type: observe
    view: apps
    files: [files/picky.yaml]
    commands:
      - kubectl cordon node-1
      - { run: kubectl apply -f files/picky.yaml, shown: "" }
      - { run: kubectl describe pod picky, shown: "" }
      - kubectl get schedulingdecision picky -o custom-columns=REMEDY:..remedy
    objects:
      - { id: picky, object: pods/picky }
    options: [three, two]
    right: two
    checks:
      - { id: counted, event: FailedScheduling, about: pods/picky, contains: were unschedulable }
      - { id: waits, condition: PodScheduled, of: pods/picky, status: "False" }
  - id: pending
    type: repair
    commands:
      - { run: kubectl label node node-3 disk=ssd, shown: "" }
    checks:
      - { id: runs, condition: Ready, of: pods/picky }
    keeps:
      - { id: wish, object: pods/picky, equals: { spec.nodeSelector.disk: ssd } }
      - { id: place, after: wish, cel: "object.spec.?nodeName.orValue('node-3') == 'node-3'", of: pods/picky }
    mistakes:
      - { id: pod, object: pods -l disk }
  - id: recap
    type: recap
    questions:
      - { id: later, options: [moves, stays], right: stays }
