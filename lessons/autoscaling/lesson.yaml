id: autoscaling
namespace: autoscaling
usesWholeCluster: true
start: [start/shop.yaml]
# The nodes that it has added go with it.
resources: [clusterautoscalers.lab.drydock.dev/cluster]
steps:
  - id: guess
    type: predict
    options: [pod, node, count]
    right: count
  - id: hpa
    type: do
    problems: [autoscaler-requests]
    view: objects
    about: horizontalpodautoscalers.autoscaling/shop
    leavesRiddle: true
    ask:
      - { id: most, pattern: "[78]" }
    commands:
      - "kubectl autoscale deployment shop --cpu=50% --min=1 --max={{most}}"
      - { run: kubectl get hpa, isQuoted: true }
    checks:
      - { id: made, object: horizontalpodautoscalers.autoscaling/shop, equals: { spec.maxReplicas: "{{most}}" } }
      - { id: looked, condition: AbleToScale, of: horizontalpodautoscalers.autoscaling/shop, after: made }
    keeps:
      - id: numbers
        after: made
        cel: object.spec.minReplicas == 1 && object.spec.metrics.exists(m, m.resource.name == 'cpu' && m.resource.target.averageUtilization == 50)
        of: horizontalpodautoscalers.autoscaling/shop
  - id: unknown
    type: repair
    about: horizontalpodautoscalers.autoscaling/shop
    commands:
      - { run: kubectl describe hpa shop, shown: "" }
      - { run: kubectl set resources deployment shop --requests=cpu=100m, shown: kubectl set resources deployment shop --___=cpu=100m }
    checks:
      - { id: active, condition: ScalingActive, of: horizontalpodautoscalers.autoscaling/shop }
    keeps:
      - { id: size, after: active, object: deployments.apps/shop, equals: { spec.template.spec.containers.0.resources.requests.cpu: 100m } }
  - id: load
    type: do
    problems: [pending-memory, autoscaler-maximum]
    view: apps
    guess: guess
    leavesRiddle: true
    commands:
      - { run: 'kubectl run load --image=busybox -- sh -c "while sleep 0.01; do wget -q -O- http://shop; done"', hasButton: true }
      - { run: kubectl top pods, shown: kubectl ___ pods }
    checks:
      - { id: busy, event: SuccessfulRescale, about: horizontalpodautoscalers/shop, contains: above target }
      - { id: most, object: deployments.apps/shop, equals: { spec.replicas: "{{most}}" }, after: busy }
  - id: calculation
    type: read
    problems: [pending-memory, autoscaler-maximum]
    leavesRiddle: true
    covers: [auto-scaling, count-load-autoscaling]
  - id: nodes
    type: observe
    problems: [autoscaler-maximum]
    files: [files/nodes.yaml]
    commands:
      - { run: kubectl apply -f files/nodes.yaml, shown: "" }
      - kubectl get events --field-selector reason=TriggeredScaleUp
    options: [busy, pending]
    right: pending
    checks:
      - { id: added, event: TriggeredScaleUp, about: pods/shop- }
      - { id: ready, pods: app=shop, ready: "{{most}}", after: added }
    keeps:
      - { id: large, object: deployments.apps/shop, equals: { spec.template.spec.containers.0.resources.requests.memory: 3Gi } }
    covers: [nodes]
  - id: three-scalers
    type: read
  - id: calm
    type: observe
    commands:
      - { run: kubectl delete pod load, shown: "" }
      - kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
      - kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
    options: [once, five]
    right: five
    checks:
      - { id: one, object: deployments.apps/shop, equals: { spec.replicas: 1, status.replicas: 1 } }
      - { id: removed, event: ScaleDown, about: nodes/node-, namespace: default, after: one }
      - { id: speed, object: clocks.lab.drydock.dev/cluster, equals: { spec.speed: 1 }, after: removed }
    keeps:
      - { id: kept, object: horizontalpodautoscalers.autoscaling/shop }
    mistakes:
      - { id: other, object: "pods -l run,run!=load" }
  - id: complete
    type: do
    added: 1
    view: objects
    about: horizontalpodautoscalers.autoscaling/search
    files: [files/search.yaml]
    solution: [solutions/search.yaml]
    commands:
      - { run: kubectl apply -f files/search.yaml, shown: "" }
    checks:
      - { id: target, object: horizontalpodautoscalers.autoscaling/search, equals: { spec.scaleTargetRef.name: search } }
      - id: numbers
        after: target
        object: horizontalpodautoscalers.autoscaling/search
        equals: { spec.maxReplicas: 4, spec.metrics.0.resource.target.averageUtilization: 70 }
  - id: write
    type: do
    added: 1
    view: objects
    about: horizontalpodautoscalers.autoscaling/cart
    files: [files/cart.yaml]
    solution: [solutions/cart.yaml]
    examples: [solutions/search.yaml]
    commands:
      - { run: kubectl apply -f files/cart.yaml, shown: "" }
    checks:
      - { id: app, cel: "object.spec.template.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))", of: deployments.apps/cart }
      - id: range
        object: &cart horizontalpodautoscalers.autoscaling/cart
        equals: { spec.minReplicas: 2, spec.maxReplicas: 5 }
      - id: share
        after: range
        cel: &share >-
          object.spec.metrics.exists(m, m.resource.name == 'cpu' && m.resource.target.averageUtilization == 60
          || m.containerResource.name == 'cpu' && m.containerResource.target.averageUtilization == 60)
        of: *cart
      - { id: active, after: share, condition: ScalingActive, of: *cart }
    keeps:
      - id: request
        after: app
        # A limit without a request is also the request.
        cel: object.spec.template.spec.containers.all(c, has(c.resources.requests.cpu) || has(c.resources.limits.cpu))
        of: deployments.apps/cart
      - id: target
        after: range
        object: *cart
        equals: { spec.scaleTargetRef.apiVersion: apps/v1, spec.scaleTargetRef.kind: Deployment, spec.scaleTargetRef.name: cart }
      - { id: metric, after: range, cel: *share, of: *cart }
    mistakes:
      - { id: image, cel: "!object.spec.template.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))", of: deployments.apps/cart }
      - id: large
        cel: object.spec.template.spec.containers.exists(c, quantity(c.resources.requests.cpu).compareTo(quantity('4')) >= 0)
        of: deployments.apps/cart
  - id: recap
    type: recap
    questions:
      - { id: share, options: [node, request], right: request }
      - { id: scenario, options: [more, same, fewer], right: more }
