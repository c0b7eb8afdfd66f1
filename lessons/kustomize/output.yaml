apply:
  - { of: kustomize, show: [".. name: dev-web", "spec: .. env: dev"], mark: ["name: dev-", "env: dev"] }
image-and-replicas:
  - { of: apply, mark: deployment.apps }
patch:
  - { of: apply, mark: failed to find unique target }
generator:
  - { of: apply, mark: configmap/ }
  - { of: get configmaps, mark: configmap/ }
