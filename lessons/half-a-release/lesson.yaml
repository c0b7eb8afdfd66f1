id: half-a-release
namespace: half-a-release
start: [start/shop.yaml]
broken: [start/release.yaml]
steps:
  - id: shop
    type: repair
    commands:
      - { run: kubectl edit deployment/shop, shown: "" }
    objects:
      - { id: shop, object: deployments.apps/shop }
    checks:
      - { id: done, object: deployments.apps/shop, equals: { spec.template.spec.containers.0.image: "luksa/kubia:v2", status.updatedReplicas: 3, status.availableReplicas: 3, status.replicas: 3 } }
      - { id: answers, http: "http://shop", from: run=client, contains: This is v2, after: done }
    keeps:
      - { id: image, object: deployments.apps/shop, equals: { spec.template.spec.containers.0.image: "luksa/kubia:v2" } }
      - { id: probe, object: deployments.apps/shop, has: [spec.template.spec.containers.0.readinessProbe], after: image }
