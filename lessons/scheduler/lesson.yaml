id: scheduler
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
    picture: pictures/room.yaml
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
  - id: bind
    type: observe
    view: inside
    about: { object: pods/kube-scheduler-node-1, namespace: kube-system }
    rows: 13
    commands:
      - { run: kubectl describe pod big, shown: "" }
    options: [scheduled, pulled, started]
    right: scheduled
    checks:
      - { id: looked, request: { command: kubectl describe, resource: pods, namespace: scheduler, orEvents: true } }
    covers: [node-does-not]
  - id: decision
    type: read
    covers: [node-state-pod, resources-manifest-filtering, sees-new-pods, node-new-pod, scoring]
  - id: score
    type: observe
    view: request
    ask:
      - { id: name, pattern: "[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?" }
    commands:
      - kubectl uncordon node-2
      - { run: "kubectl run {{name}} --image=nginx", shown: "" }
      - kubectl get schedulingdecisions
    objects:
      - { id: mine, object: "pods/{{name}}" }
    checks:
      - { id: open, object: nodes/node-2, equals: { spec.unschedulable: false } }
      - { id: winner, answer: "pods/{{name}}", path: spec.nodeName }
    keeps:
      - id: image
        cel: objects.all(p, p.metadata.name != '{{name}}' || p.spec.containers.exists(c, c.image.matches('(^|/)nginx([:@]|$)')))
        of: pods
  - id: picky
    type: observe
    problems: [pending-selector]
    view: apps
    rows: 18
    files: [files/picky.yaml]
    commands:
      - kubectl cordon node-1
      - { run: kubectl apply -f files/picky.yaml, shown: "" }
      - { run: kubectl describe pod picky, shown: "" }
      - kubectl get schedulingdecision picky -o "jsonpath-as-json={..remedy}"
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
    deletes: [pods/picky]
    checks:
      - { id: runs, condition: Ready, of: pods/picky }
    keeps:
      - { id: wish, object: pods/picky, equals: { spec.nodeSelector.disk: ssd } }
      - { id: place, after: wish, cel: "object.spec.?nodeName.orValue('node-3') == 'node-3'", of: pods/picky }
    mistakes:
      - { id: pod, object: pods -l disk }
  - id: affinity
    type: read
    added: 2
  - id: apart
    type: do
    added: 2
    view: apps
    files: [files/pay.yaml]
    solution: [solutions/pay.yaml]
    commands:
      - { run: kubectl apply -f files/pay.yaml, shown: "" }
    checks:
      - id: rule
        cel: >-
          object.spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.exists(t,
          t.topologyKey == 'kubernetes.io/hostname' && (t.labelSelector.matchLabels == {'app': 'pay'}
          || t.labelSelector.matchExpressions.all(e, e.key == 'app' && (e.operator == 'Exists' || e.operator == 'In' && 'pay' in e.values))))
        of: deployments.apps/pay
      - { id: ready, after: rule, object: deployments.apps/pay, equals: { status.replicas: 2, status.updatedReplicas: 2, status.readyReplicas: 2 } }
  - id: too-many
    type: observe
    added: 2
    commands:
      - { run: kubectl scale deployment/pay --replicas=8, shown: "" }
      - { run: kubectl scale deployment/pay --replicas=2, shown: "" }
    options: [wait, share]
    right: wait
    checks:
      - { id: tried, event: FailedScheduling, about: pods/pay-, contains: anti-affinity }
      - { id: back, after: tried, object: deployments.apps/pay, equals: { spec.replicas: 2 } }
  - id: recap
    type: recap
    questions:
      - { id: later, options: [moves, stays], right: stays }
      - { id: scenario, options: [preferred, selector, name], right: preferred }
