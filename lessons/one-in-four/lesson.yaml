# A broken cluster: one step, no commands to see.
id: one-in-four
namespace: one-in-four
start: [start/shop.yaml]
steps:
  - id: shop
    type: repair
    commands:
      - { run: kubectl delete pod old-test, shown: "" }
    objects:
      - { id: service, object: services/shop }
    checks:
      - { id: endpoints, endpoints: shop, ready: 3, port: 80 }
      - { id: answers, http: "http://shop", from: run=client, contains: This is v2, times: 20, after: endpoints }
    keeps:
      - { id: unchanged, object: deployments.apps/shop, equals: { spec.replicas: 3, "spec.template.spec.containers.0.image": "luksa/kubia:v2" } }
