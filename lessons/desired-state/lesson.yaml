id: desired-state
namespace: desired-state
start: [start/kubia.yaml]
converts: [{ object: replicationcontrollers/kubia, to: ReplicaSet }]
steps:
  - id: guess
    type: predict
    options: [four, error, three]
    right: three
  - id: too-many
    type: do
    view: objects
    about: replicasets.apps/kubia
    layout: graph
    rows: 14
    guess: guess
    commands:
      - kubectl run extra --image=luksa/kubia --labels=app=kubia
      - { run: kubectl describe rs kubia, shown: kubectl describe ___ kubia }
    objects:
      - { id: controller, object: replicasets.apps/kubia }
    options: [kubelet, controller, scheduler]
    right: controller
    checks:
      - { id: deleted, event: SuccessfulDelete, about: replicasets/kubia, contains: extra }
    mistakes:
      - { id: unlabelled, object: pods -l app!=kubia }
  - id: too-few
    type: do
    about: replicasets.apps/kubia
    rows: 16
    commands:
      - { run: kubectl get pods -w, keepsRunning: true }
      - { run: "kubectl delete pod {{pod}}", shown: kubectl delete pod ___ }
    objects:
      - { id: pod, object: pods -l app=kubia }
      - { id: old, gone: pods -l app=kubia }
      - { id: fresh, new: pods -l app=kubia }
    checks:
      - { id: created, event: SuccessfulCreate, about: replicasets/kubia }
      - { id: ready, pods: app=kubia, ready: 3, after: created }
    covers: [controller-sees-too]
  - id: declarative
    type: read
  - id: new-wish
    type: do
    view: inside
    about: { object: pods/kube-controller-manager-node-1, namespace: kube-system }
    commands:
      - { run: "kubectl scale rs/kubia --replicas={{copies}}", shown: "" }
    ask:
      - { id: copies, pattern: "[12]" }
    objects:
      - { id: removed, gone: pods -l app=kubia }
    checks:
      - { id: wanted, object: replicasets.apps/kubia, equals: { spec.replicas: "{{copies}}" } }
      - { id: ready, after: wanted, pods: app=kubia, ready: "{{copies}}" }
  - id: loop
    type: explain
    about: { object: pods/kube-controller-manager-node-1, namespace: kube-system }
  - id: control-loop
    type: read
    covers: [desired-state, never-stops-checking, part-controller-manager]
  - id: recap
    type: recap
    view: objects
    questions:
      - { id: order, options: [compare, act, look], right: look }
      - { id: scenario, options: [six, eight, two], right: two }
