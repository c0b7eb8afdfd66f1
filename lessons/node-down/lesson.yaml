id: node-down
minutes: 12
namespace: node-down
usesWholeCluster: true
# A node of the lesson's own, so that the learner's other pods are not lost with it.
start: [start/machine.yaml, start/web.yaml]
resources: [machines.lab.drydock.dev/node-9]
steps:
  - id: guess
    type: predict
    options: [once, minute, six]
    right: six
  - id: "off"
    type: do
    files: [files/plug.yaml]
    commands:
      - { run: kubectl apply -f files/plug.yaml, shown: "" }
      - { run: kubectl describe node node-9, shown: "" }
    objects:
      - { id: lonely, object: pods/lonely }
    options: [silent, power]
    right: silent
    checks:
      - { id: unknown, condition: Ready, of: nodes/node-9, status: Unknown }
      - { id: unready, pods: app=web, node: node-9, ready: 0, after: unknown }
    mistakes:
      - { id: closed, object: nodes/node-9, equals: { spec.unschedulable: true } }
    covers: [kubelet-down]
  - id: moved
    type: do
    guess: guess
    commands:
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml, shown: kubectl ___ clock cluster --type=merge --patch-file=files/fast.yaml }
    objects:
      - { id: fresh, object: pods -l app=web }
    checks:
      - { id: ready, pods: app=web, ready: 2 }
      - { id: evicted, object: pods/lonely, has: [metadata.deletionTimestamp], after: ready }
    keeps:
      - { id: dark, condition: Ready, of: nodes/node-9, status: Unknown }
    picture: pictures/time.svg
    covers: [self-healing]
  - id: lonely
    type: observe
    view: objects
    about: deployments.apps/web
    hasNoRiddle: true
    commands:
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml, shown: kubectl patch clock cluster ___ --patch-file=files/normal.yaml }
      - { run: kubectl delete faults --all, shown: "" }
      - { run: kubectl get pods, hasButton: true }
    options: [gone, back, elsewhere]
    right: gone
    checks:
      - { id: ready, condition: Ready, of: nodes/node-9 }
      - { id: speed, object: clocks.lab.drydock.dev/cluster, equals: { spec.speed: 1 }, after: ready }
    covers: [node-fault]
  - id: again
    type: do
    view: apps
    ask:
      - { id: copies, pattern: "[3-6]" }
    commands:
      - { run: "kubectl scale deployment/web --replicas={{copies}}", shown: "" }
      - drydock ssh node-9 systemctl stop kubelet
      - drydock ssh node-9 crictl ps
      - drydock ssh node-9 systemctl start kubelet
    checks:
      - { id: ready, pods: app=web, ready: "{{copies}}" }
      - { id: started, event: Starting, about: nodes/node-9, namespace: default, contains: kubelet }
  - id: drain
    type: do
    commands:
      - kubectl drain node-9 --ignore-daemonsets
    checks:
      - { id: empty, pods: app=web, node: node-9, none: true }
      - { id: ready, pods: app=web, ready: "{{copies}}", after: empty }
    covers: [physical-virtual-server]
  - id: recap
    type: recap
    questions:
      - { id: survive, options: [one, two], right: two }
