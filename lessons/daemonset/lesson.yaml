id: daemonset
namespace: daemonset
# The node that it adds must be gone before another lesson begins.
usesWholeCluster: true
# The taint goes on a node of the lesson's own, so that it evicts none of the learner's other pods.
resources: [machines.lab.drydock.dev/node-8]
steps:
  - id: guess
    type: predict
    options: [scale, again, nothing]
    right: nothing
  - id: agent
    type: do
    files: [files/agent.yaml]
    commands:
      - { run: kubectl apply -f files/agent.yaml, shown: "" }
      - { run: kubectl get pods, hasButton: true }
      - kubectl logs -l app=agent
    options: [replicas, nodes, scheduler]
    right: nodes
    checks:
      - { id: reports, logs: app=agent, contains: is up, inEach: true }
  - id: new-node
    type: do
    about: daemonsets.apps/agent
    guess: guess
    files: [files/node.yaml]
    commands:
      - { run: kubectl apply -f files/node.yaml, shown: "" }
      - { run: kubectl get daemonset agent, isQuoted: true }
    objects:
      - { id: fresh, new: pods -l app=agent }
    checks:
      - { id: there, pods: app=agent, node: node-8, ready: 1 }
  - id: why-daemonsets
    type: read
    covers: [daemonset, node-monitoring-agents]
  - id: skip
    type: do
    ask:
      - { id: key, pattern: "[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?" }
    commands:
      - kubectl taint node node-8 {{key}}:NoExecute
    checks:
      - { id: gone, pods: app=agent, node: node-8, none: true }
    keeps:
      - { id: node, condition: Ready, of: nodes/node-8 }
      - { id: set, object: daemonsets.apps/agent }
    mistakes:
      - { id: closed, object: nodes/node-8, equals: { spec.unschedulable: true } }
  - id: taints
    type: read
  - id: tolerate
    type: repair
    files: [files/agent.yaml]
    commands:
      - { run: kubectl apply -f files/agent.yaml, shown: "" }
    checks:
      - { id: back, pods: app=agent, node: node-8, ready: 1 }
    keeps:
      - { id: tainted, object: nodes/node-8, has: [spec.taints] }
  - id: write
    type: do
    added: 1
    view: apps
    files: [files/cache.yaml]
    solution: [solutions/cache.yaml]
    examples: [files/agent.yaml, tolerate]
    commands:
      - { run: kubectl apply -f files/cache.yaml, shown: "" }
    checks:
      - { id: made, cel: "object.spec.template.spec.containers.exists(c, c.image.contains('redis:7'))", of: daemonsets.apps/cache }
      - id: tolerates
        after: made
        cel: &tolerates >-
          object.spec.template.spec.tolerations.exists(t, t.?key.orValue('') in ['', 'batch']
          && t.?value.orValue('') == '' && t.?effect.orValue('') in ['', 'NoExecute'])
        of: daemonsets.apps/cache
      - id: ready
        after: made
        cel: >-
          object.status.observedGeneration == object.metadata.generation
          && object.status.updatedNumberScheduled == object.status.desiredNumberScheduled
          && object.status.numberReady >= others.filter(node, !has(node.spec.taints)).size()
        of: daemonsets.apps/cache
        with: nodes
    keeps:
      - { id: taint, after: made, cel: *tolerates, of: daemonsets.apps/cache }
    mistakes:
      - { id: kind, object: deployments.apps/cache }
      - { id: image, cel: "!object.spec.template.spec.containers.exists(c, c.image.contains('redis:7'))", of: daemonsets.apps/cache }
  - id: recap
    type: recap
    questions:
      - { id: same, options: [same, differs], right: differs }
      - { id: scenario, options: [both, toleration, selector], right: both }
