id: object-model
namespace: object-model
start: [start/kubia.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [ignored, error, nine]
    right: ignored
  - id: whole
    type: observe
    view: objects
    about: controller
    commands:
      - kubectl get rc kubia -o yaml
    objects:
      - { id: controller, object: replicationcontrollers/kubia }
    options: [image, cluster, me]
    right: cluster
    checks:
      - { id: policy, answer: replicationcontrollers/kubia, path: spec.template.spec.restartPolicy }
  - id: objects
    type: read
    covers: [lasting-records]
  - id: spec-status
    type: observe
    about: pod
    rows: 140
    commands:
      - { run: kubectl get pod -l app=kubia -o yaml, shown: "" }
    objects:
      - { id: pod, object: pods -l app=kubia }
    options: [kubelet, me, scheduler]
    right: kubelet
    checks:
      - { id: ip, answer: pods -l app=kubia, path: status.podIP }
    covers: [reports-api-server]
  - id: edit
    type: do
    view: inside
    guess: guess
    ask:
      - { id: copies, pattern: "[3-6]" }
    commands:
      - kubectl edit rc kubia
    checks:
      - { id: edited, request: { command: kubectl edit, verb: patch, resource: replicationcontrollers, name: kubia } }
      - { id: wanted, object: replicationcontrollers/kubia, equals: { spec.replicas: "{{copies}}", status.replicas: "{{copies}}" } }
    mistakes:
      - { id: scaled, request: { command: kubectl scale, namespace: object-model } }
    covers: [edit-rc-yaml]
  - id: reading-status
    type: read
    covers: [spec-desired-state, spec-status-control]
  - id: describe
    type: do
    view: objects
    about: controller
    rows: 18
    commands:
      - { run: kubectl describe rc kubia, shown: "" }
      - { run: kubectl describe service kubia, shown: "" }
    options: [image, events, labels]
    right: events
    checks:
      - { id: controller, request: { command: kubectl describe, resource: replicationcontrollers } }
      - { id: service, request: { command: kubectl describe, resource: services } }
    covers: [describe-pod-svc]
  - id: recap
    type: recap
    questions:
      - { id: wish, options: [status, spec], right: spec }
      - { id: scenario, options: [selector, finalizers, file], right: finalizers }
