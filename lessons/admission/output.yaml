added:
  - { of: -o yaml, show: [".. kind:", " spec: .. image:", "serviceAccountName: .. tolerationSeconds:"], mark: ["serviceAccountName:", "tolerationSeconds:"] }
  - { of: requesttraces, mark: ServiceAccount, varies: length }
twelve:
  - { of: describe, show: ["Name:", "Replicas:", "Events: .. ----", "replicaset-controller Error creating"], mark: exceeded quota }
defaults:
  - { of: get pods, mark: <none> }
new-pods:
  - { of: get pods, mark: 64Mi }
