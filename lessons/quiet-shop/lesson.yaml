# A broken cluster: one step, no commands to see.
id: quiet-shop
namespace: quiet-shop
start: [start/shop.yaml]
steps:
  - id: shop
    type: repair
    commands:
      - { run: kubectl set selector service shop app=shop, shown: "" }
    objects:
      - { id: service, object: services/shop }
    deletes: [services/shop]
    checks:
      - { id: endpoints, endpoints: shop, ready: 3, port: 80 }
      - { id: answers, http: "http://shop", from: run=client, contains: "You've hit shop-" }
    keeps:
      - { id: app, object: deployments.apps/shop, equals: { spec.template.metadata.labels.app: shop } }
      - { id: relabelled, pods: app=shopp, none: true }
    mistakes:
      - { id: restarted, event: Killing, about: pods/shop- }
      - { id: ports, cel: "!object.spec.ports.exists(p, p.port == 80 && p.targetPort == 8080)", of: services/shop }
