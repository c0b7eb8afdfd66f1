outside:
  - { of: curl, mark: <h1>502 }
helm:
  - { of: template, show: "kind: Deployment .. replicas:", mark: "replicas:" }
rollback:
  - { of: upgrade, show: 'Release "shop" .. DESCRIPTION', mark: "STATUS:" }
  - { of: get pods, mark: ImagePullBackOff }
  - { of: history, mark: Rollback to }
