id: requests
namespace: requests
usesWholeCluster: true
start: [start/sleepy.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: ["yes", "no"]
    right: "no"
  - id: fill
    type: do
    rows: 18
    problems: [pending-cpu]
    guess: guess
    commands:
      - { run: kubectl scale deployment/sleepy --replicas=7, shown: "" }
      - { run: "kubectl describe pod {{waiting}}", shown: "" }
      - kubectl top nodes
    objects:
      - { id: waiting, new: pods -l app=sleepy, prefer: "!has(object.spec.nodeName)" }
    options: [nodes, cpu, preemption]
    right: cpu
    checks:
      - id: failed
        cel: objects.exists(p, p.status.conditions.exists(c, c.type == 'PodScheduled' && c.message.contains('Insufficient cpu')))
        of: pods -l app=sleepy
      - { id: looked, request: { command: kubectl top node } }
  - id: reservations
    type: read
    problems: [pending-cpu]
    covers: [smallest-resource-request]
  - id: pack
    type: repair
    ask:
      - { id: cpu, pattern: "1[0-9]{3}" }
    commands:
      - "kubectl set resources deployment/sleepy --requests=cpu={{cpu}}m"
      - { run: kubectl scale deployment/sleepy --replicas=9, shown: "" }
    checks:
      - { id: wanted, object: deployments.apps/sleepy, equals: { spec.replicas: 9, "spec.template.spec.containers.0.resources.requests.cpu": "{{cpu}}m" } }
      - { id: ready, object: deployments.apps/sleepy, equals: { status.replicas: 9, status.updatedReplicas: 9, status.readyReplicas: 9 } }
    keeps:
      - id: largest
        after: ready
        cel: quantity(object.spec.template.spec.containers[0].resources.requests.cpu).compareTo(quantity('1300m')) >= 0
        of: deployments.apps/sleepy
    covers: [requests-pack]
  - id: strategy
    type: do
    optional: true
    files: [files/packed.yaml]
    commands:
      - { run: kubectl apply -f files/packed.yaml, shown: "" }
      - { run: "kubectl get pods -o custom-columns=NAME:metadata.name,NODE:spec.nodeName", hasButton: true }
    objects:
      - { id: packed, object: pods -l placed=packed }
    options: [three, one, two]
    right: one
    checks:
      - { id: chosen, object: deployments.apps/sleepy, equals: { spec.template.spec.schedulerName: bin-packing-scheduler } }
      - { id: ready, pods: placed=packed, ready: 3, after: chosen }
  - id: limit
    type: do
    rows: 52
    problems: [crash-memory]
    files: [files/report.yaml]
    commands:
      - { run: kubectl apply -f files/report.yaml, shown: "" }
      - { run: kubectl describe pod -l app=report, shown: "" }
    objects:
      - { id: report, object: pods -l app=report }
    options: [program, memory, scheduler]
    right: memory
    checks:
      - { id: killed, object: pods -l app=report, equals: { "status.containerStatuses.0.lastState.terminated.reason": OOMKilled } }
  - id: over-the-limit
    type: read
    problems: [crash-memory]
  - id: enough
    type: repair
    files: [files/report.yaml]
    commands:
      - { run: kubectl apply -f files/report.yaml, shown: "" }
    checks:
      - { id: runs, logs: app=report, contains: 150 MB }
    keeps:
      - { id: limit, object: deployments.apps/report, atMost: { spec.template.spec.containers.0.resources.limits.memory: 512Mi } }
  - id: write
    type: do
    optional: true
    added: 1
    view: apps
    files: [files/api.yaml]
    solution: [solutions/api.yaml]
    examples: [reservations, files/report.yaml]
    commands:
      # The nodes are still full if the learner has skipped `strategy`.
      - { run: kubectl scale deployment/sleepy --replicas=3, hasButton: true }
      - { run: kubectl apply -f files/api.yaml, shown: "" }
    checks:
      - { id: made, cel: "object.spec.template.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))", of: deployments.apps/api }
      - id: requests
        after: made
        # A limit without a request is also the request.
        cel: >-
          object.spec.template.spec.containers.all(c, (quantity(c.resources.requests.cpu).compareTo(quantity('250m')) == 0
          || !has(c.resources.requests.cpu) && quantity(c.resources.limits.cpu).compareTo(quantity('250m')) == 0)
          && quantity(c.resources.requests.memory).compareTo(quantity('64Mi')) == 0)
        of: deployments.apps/api
      - id: limited
        after: made
        cel: object.spec.template.spec.containers.all(c, quantity(c.resources.limits.memory).compareTo(quantity('128Mi')) == 0)
        of: deployments.apps/api
      - { id: ready, after: requests, object: deployments.apps/api, equals: { spec.replicas: 2, status.replicas: 2, status.updatedReplicas: 2, status.readyReplicas: 2 } }
    mistakes:
      - { id: image, cel: "!object.spec.template.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))", of: deployments.apps/api }
      - id: cpu
        cel: >-
          object.spec.template.spec.containers.exists(c,
          quantity(c.?resources.requests.cpu.orValue(c.?resources.limits.cpu.orValue('0'))).compareTo(quantity('250m')) != 0)
        of: deployments.apps/api
      - id: memory
        cel: object.spec.template.spec.containers.exists(c, quantity(c.?resources.requests.memory.orValue('0')).compareTo(quantity('64Mi')) != 0)
        of: deployments.apps/api
      - id: limit
        cel: object.spec.template.spec.containers.exists(c, quantity(c.?resources.limits.memory.orValue('0')).compareTo(quantity('128Mi')) != 0)
        of: deployments.apps/api
  - id: recap
    type: recap
    questions:
      - { id: idle, options: [request, usage], right: request }
      - { id: scenario, options: [cpu, memory, request], right: cpu }
