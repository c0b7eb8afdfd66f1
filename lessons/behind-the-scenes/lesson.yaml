id: behind-the-scenes
minutes: 12
namespace: behind-the-scenes
steps:
  - id: guess
    type: predict
    options: [controller, start, pod, image, node]
    right: controller
  - id: post
    type: do
    view: request
    guess: guess
    files: [files/kubia-rc.yaml]
    commands:
      - kubectl create -f files/kubia-rc.yaml -v=6
    options: [start, post, get]
    right: post
    objects:
      - { id: controller, object: replicationcontrollers/kubia }
    checks:
      - { id: created, request: { verb: create, resource: replicationcontrollers, namespace: behind-the-scenes, code: 201 } }
    covers: [manifest-app-descriptor, rest-request]
  - id: relay
    type: observe
    view: inside
    commands:
      - { run: kubectl scale rc/kubia --replicas=2, shown: "" }
    objects:
      - { id: fresh, new: pods -l app=kubia }
    questions:
      - { id: pod, options: [node, me, controller], right: controller }
      - { id: node, options: [node, scheduler, controller], right: scheduler }
    checks:
      - { id: ready, pods: app=kubia, ready: 2 }
    covers: [deployment-controller-manager, watches-state-controller, pod-made-scheduled]
  - id: start
    type: do
    about: last
    commands:
      - { run: kubectl delete pod -l app=kubia, shown: kubectl delete pod ___ }
      - kubectl get events
    objects:
      - { id: last, new: pods -l app=kubia }
    options: [scheduler, kubectl, kubelet]
    right: kubelet
    checks:
      # The events of the last step's pod may come late, so they count only after a deletion.
      - { id: deleted, event: Killing, about: pods/kubia- }
      - { id: order, order: [Pulling, Pulled, Created, Started], about: pods/kubia-, after: deleted }
    covers: [agent, cri, image-missing-pulled, container-made-started]
  - id: story
    type: explain
    view: request
  - id: recap
    type: recap
    view: apps
    questions:
      - { id: created, options: [stored, running], right: stored }
