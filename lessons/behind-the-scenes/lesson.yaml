id: behind-the-scenes
namespace: behind-the-scenes
converts: [{ object: replicationcontrollers/kubia, to: Deployment }]
steps:
  - id: guess
    type: predict
    options: [controller, start, pod, image, node]
    right: controller
  - id: post
    type: do
    view: request
    guess: guess
    files: [files/kubia-deployment.yaml]
    commands:
      - kubectl create -f files/kubia-deployment.yaml -v=6
    options: [start, post, get]
    right: post
    objects:
      - { id: controller, object: deployments.apps/kubia }
    checks:
      - { id: created, request: { verb: create, resource: deployments, namespace: behind-the-scenes, code: 201 } }
    covers: [manifest-app-descriptor, rest-request]
  - id: relay
    type: observe
    view: inside
    commands:
      - { run: kubectl scale deployment/kubia --replicas=2, shown: "" }
    objects:
      - { id: fresh, new: pods -l app=kubia }
    questions:
      - { id: pod, options: [node, me, controller], right: controller }
      - { id: node, options: [node, scheduler, controller], right: scheduler }
    checks:
      - { id: ready, podsOf: deployments.apps/kubia, ready: 2 }
    covers: [watches-state-controller, pod-made-scheduled]
  - id: watch-chain
    type: read
    covers: [deployment-controller-manager]
  - id: start
    type: do
    about: last
    rows: 14
    commands:
      - kubectl delete pod -l app=kubia
      - kubectl get events --field-selector involvedObject.name={{last}}
    objects:
      - { id: last, new: pods -l app=kubia }
    options: [scheduler, kubectl, kubelet]
    right: kubelet
    checks:
      # The events of the last step's pod may come late, so they count only after a deletion.
      - { id: deleted, event: Killing, about: pods/kubia- }
      - { id: order, order: [Pulling, Pulled, Created, Started], about: pods/kubia-, after: deleted }
    covers: [agent]
  - id: runtime
    type: read
    covers: [cri, image-missing-pulled, container-made-started]
  - id: story
    type: explain
    view: request
  - id: recap
    type: recap
    view: apps
    questions:
      - { id: created, options: [stored, running], right: stored }
      - { id: scenario, options: [scheduler, runtime, controller], right: runtime }
