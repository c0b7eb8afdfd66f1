id: frozen-cluster
namespace: frozen-cluster
usesWholeCluster: true
start: [start/shop.yaml, start/fault.yaml]
broken: [start/news.yaml]
steps:
  - id: news
    type: repair
    commands:
      - { run: kubectl delete faults --all, shown: "" }
    objects:
      - { id: news, object: deployments.apps/news }
    checks:
      - { id: available, object: deployments.apps/news, equals: { status.availableReplicas: 2 } }
    keeps:
      - { id: by-hand, pods: "app=news,!pod-template-hash", none: true }
      - { id: shop, pods: app=shop, ready: 2 }
