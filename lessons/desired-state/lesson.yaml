id: desired-state
minutes: 7
namespace: desired-state
start: [start/kubia.yaml]
steps:
  - id: guess
    type: predict
    options: [four, error, three]
    right: three
  - id: too-many
    type: do
    view: objects
    about: controller
    guess: guess
    commands:
      - kubectl run extra --image=luksa/kubia --labels=app=kubia
      - { run: kubectl describe rc kubia, shown: kubectl describe ___ }
    objects:
      - { id: controller, object: replicationcontrollers/kubia }
    options: [kubelet, controller, scheduler]
    right: controller
    checks:
      - { id: deleted, event: SuccessfulDelete, about: replicationcontrollers/kubia, contains: extra }
    mistakes:
      - { id: unlabelled, object: pods -l app!=kubia }
  - id: too-few
    type: do
    about: controller
    commands:
      - { run: kubectl get pods -w, keepsRunning: true }
      - { run: "kubectl delete pod {{pod}}", shown: kubectl delete pod ___ }
    objects:
      - { id: pod, object: pods -l app=kubia }
      - { id: old, gone: pods -l app=kubia }
      - { id: fresh, new: pods -l app=kubia }
    checks:
      - { id: created, event: SuccessfulCreate, about: replicationcontrollers/kubia }
      - { id: ready, pods: app=kubia, ready: 3, after: created }
    covers: [controller-sees-too]
  - id: new-wish
    type: do
    view: inside
    about: { object: pods/kube-controller-manager-node-1, namespace: kube-system }
    commands:
      - { run: "kubectl scale rc/kubia --replicas={{copies}}", shown: kubectl scale rc/kubia ___ }
    ask:
      - { id: copies, pattern: "[12]" }
    objects:
      - { id: removed, gone: pods -l app=kubia }
    checks:
      - { id: wanted, object: replicationcontrollers/kubia, equals: { spec.replicas: "{{copies}}" } }
      - { id: ready, pods: app=kubia, ready: "{{copies}}" }
  - id: loop
    type: explain
    about: { object: pods/kube-controller-manager-node-1, namespace: kube-system }
    picture: pictures/loop.svg
    covers: [desired-state, never-stops-checking, part-controller-manager]
  - id: recap
    type: recap
    view: objects
    questions:
      - { id: order, options: [compare, act, look], right: look }
