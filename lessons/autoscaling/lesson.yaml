id: autoscaling
minutes: 12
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
    view: objects
    about: horizontalpodautoscalers.autoscaling/shop
    leavesRiddle: true
    ask:
      - { id: most, pattern: "[78]" }
    commands:
      - "kubectl autoscale deployment shop --cpu-percent=50 --min=1 --max={{most}}"
      - kubectl get hpa
    checks:
      - { id: made, object: horizontalpodautoscalers.autoscaling/shop, equals: { spec.maxReplicas: "{{most}}" } }
      - { id: looked, condition: AbleToScale, of: horizontalpodautoscalers.autoscaling/shop, after: made }
    covers: [auto-scaling]
  - id: unknown
    type: repair
    about: horizontalpodautoscalers.autoscaling/shop
    commands:
      - { run: kubectl describe hpa shop, shown: "" }
      - { run: kubectl set resources deployment shop --requests=cpu=100m, shown: kubectl set resources deployment shop --___=cpu=100m }
    checks:
      - { id: active, condition: ScalingActive, of: horizontalpodautoscalers.autoscaling/shop }
  - id: load
    type: do
    view: apps
    guess: guess
    leavesRiddle: true
    commands:
      - { run: 'kubectl run load --image=busybox -- sh -c "while sleep 0.01; do wget -q -O- http://shop; done"', hasButton: true }
      - { run: kubectl top pods, shown: kubectl ___ pods }
    checks:
      - { id: busy, event: SuccessfulRescale, about: horizontalpodautoscalers/shop, contains: above target }
      - { id: most, object: deployments.apps/shop, equals: { spec.replicas: "{{most}}" }, after: busy }
    covers: [count-load-autoscaling]
  - id: nodes
    type: observe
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
    picture: pictures/chain.svg
    covers: [nodes]
  - id: calm
    type: observe
    commands:
      - { run: kubectl delete pod load, shown: "" }
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml, hasButton: true }
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml, hasButton: true }
    options: [once, five]
    right: five
    checks:
      - { id: one, object: deployments.apps/shop, equals: { spec.replicas: 1 } }
      - { id: removed, event: ScaleDown, about: nodes/node-, namespace: default, after: one }
      - { id: speed, object: clocks.lab.drydock.dev/cluster, equals: { spec.speed: 1 }, after: removed }
    keeps:
      - { id: kept, object: horizontalpodautoscalers.autoscaling/shop }
  - id: recap
    type: recap
    questions:
      - { id: share, options: [node, request], right: request }
