three:
  - { of: get pods, mark: kube-apiserver }
  - { of: cluster-info, mark: control plane }
two-down:
  - { of: scale, mark: no objects passed }
  - { of: curl, show: .. <title>, mark: Welcome }
heal:
  - { of: -o yaml, mark: "item:" }
four:
  - { of: get controlplane, mark: lab }
