id: object-model
namespace: object-model
start: [start/kubia.yaml]
needsSuccess: true
converts: [{ object: replicationcontrollers/kubia, to: Deployment }]
steps:
  - id: guess
    type: predict
    options: [ignored, error, nine]
    right: ignored
  - id: whole
    type: observe
    view: objects
    about: controller
    rows: 28
    commands:
      - kubectl get deployment kubia -o yaml
    objects:
      - { id: controller, object: deployments.apps/kubia }
    options: [image, cluster, me]
    right: cluster
    checks:
      - { id: policy, answer: deployments.apps/kubia, path: spec.template.spec.restartPolicy }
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
      - kubectl edit deployment kubia
    checks:
      - { id: edited, request: { command: kubectl edit, verb: patch, resource: deployments, name: kubia } }
      - { id: wanted, object: deployments.apps/kubia, equals: { spec.replicas: "{{copies}}", status.replicas: "{{copies}}" } }
    mistakes:
      - { id: scaled, request: { command: kubectl scale, namespace: object-model } }
    covers: [edit-rc-yaml]
  - id: reading-status
    type: read
    covers: [spec-desired-state, spec-status-control]
  - id: describe
    type: do
    view: objects
    about: deployments.apps/kubia
    rows: 18
    commands:
      - { run: kubectl describe deployment kubia, shown: "" }
      - { run: kubectl describe service kubia, shown: "" }
    options: [image, events, labels]
    right: events
    checks:
      - { id: controller, request: { command: kubectl describe, resource: deployments, namespace: object-model } }
      - { id: service, request: { command: kubectl describe, resource: services, namespace: object-model } }
    covers: [describe-pod-svc]
  - id: recap
    type: recap
    questions:
      - { id: wish, options: [status, spec], right: spec }
      - { id: scenario, options: [selector, finalizers, file], right: finalizers }
