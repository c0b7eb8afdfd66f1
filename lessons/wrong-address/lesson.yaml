# A broken cluster: one step, no commands to see.
id: wrong-address
namespace: wrong-address
start: [start/shop.yaml]
resources: [namespaces/shop-backend]
steps:
  - id: front
    type: repair
    commands:
      - { run: kubectl edit configmap front-settings, shown: "" }
      - { run: kubectl rollout restart deployment/front, shown: "" }
    objects:
      - { id: front, object: deployments.apps/front }
    checks:
      - { id: answers, logs: app=front, contains: "You've hit api-", grows: true }
    keeps:
      - { id: copy, pods: app=api, none: true }
      - { id: stays, endpoints: api, ready: 1, namespace: shop-backend }
    mistakes:
      - { id: unread, request: { verb: patch, resource: configmaps, namespace: wrong-address } }
