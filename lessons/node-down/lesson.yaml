id: node-down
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
    problems: [node-silent]
    layout: graph
    rows: 80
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
    problems: [node-silent]
    guess: guess
    commands:
      - kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
    objects:
      - { id: fresh, object: pods -l app=web }
    checks:
      - { id: ready, pods: app=web, ready: 2 }
      - { id: evicted, object: pods/lonely, has: [metadata.deletionTimestamp], after: ready }
    keeps:
      - { id: dark, condition: Ready, of: nodes/node-9, status: Unknown }
  - id: lonely
    type: observe
    view: objects
    about: deployments.apps/web
    hasNoRiddle: true
    commands:
      - kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
      - { run: kubectl delete faults --all, shown: "" }
      - { run: kubectl get pods, hasButton: true }
    options: [gone, back, elsewhere]
    right: gone
    checks:
      - { id: ready, condition: Ready, of: nodes/node-9 }
      - { id: speed, object: clocks.lab.drydock.dev/cluster, equals: { spec.speed: 1 }, after: ready }
    covers: [node-fault]
  - id: six-minutes
    type: read
    covers: [self-healing]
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
      - { id: ready, podsOf: deployments.apps/web, ready: "{{copies}}" }
      # Not the event Starting: a reload of the window causes one too.
      - { id: started, ssh: node-9, exec: journalctl -u kubelet | grep Stopped && systemctl is-active kubelet, contains: active }
  - id: maintenance
    type: read
    covers: [physical-virtual-server]
  - id: drain
    type: do
    commands:
      - kubectl drain node-9 --ignore-daemonsets
    checks:
      - { id: empty, pods: app=web, node: node-9, none: true }
      - { id: ready, pods: app=web, ready: "{{copies}}", after: empty }
  - id: taints
    type: read
    added: 2
  - id: reserve
    type: do
    added: 2
    view: apps
    files: [files/train.yaml]
    solution: [solutions/train.yaml]
    commands:
      - kubectl taint node node-9 team=ml:NoSchedule --overwrite
      - { run: kubectl uncordon node-9, shown: "" }
      - { run: kubectl apply -f files/train.yaml, shown: "" }
    checks:
      # Without the filter, the cordon's taint would be called a wrong try.
      - id: tainted
        cel: >-
          object.spec.?taints.orValue([]).filter(t, !t.key.startsWith('node.kubernetes.io/'))
          .exists(t, t.key == 'team' && t.value == 'ml' && t.effect == 'NoSchedule')
        of: nodes/node-9
      - { id: open, after: tainted, object: nodes/node-9, equals: { spec.unschedulable: false } }
      - id: tolerates
        cel: >-
          object.spec.template.spec.tolerations.exists(t, t.key == 'team' && t.?effect.orValue('') in ['', 'NoSchedule']
          && (t.?operator.orValue('') == 'Exists' || t.value == 'ml'))
        of: deployments.apps/train
      - { id: runs, after: tolerates, podsOf: deployments.apps/train, node: node-9, ready: 1, updated: true }
  - id: recap
    type: recap
    questions:
      - { id: survive, options: [one, two], right: two }
      - { id: scenario, options: [stay, replaced, split], right: stay }
