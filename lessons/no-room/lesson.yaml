id: no-room
namespace: no-room
usesWholeCluster: true
start: [start/node.yaml]
broken: [start/shop.yaml]
steps:
  - id: shop
    type: repair
    commands:
      - { run: kubectl uncordon node-3, shown: "" }
    objects:
      - { id: shop, object: deployments.apps/shop }
    checks:
      - { id: ready, pods: app=shop, ready: 5 }
    keeps:
      - { id: size, object: deployments.apps/shop, equals: { spec.replicas: 5, spec.template.spec.containers.0.resources.requests.cpu: 1500m } }
      - { id: node, object: nodes/node-3, equals: { spec.unschedulable: false }, after: ready }
