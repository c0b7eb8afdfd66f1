post:
  wrong:
    - { do: [kubectl apply -f files/kubia-rc.yaml --dry-run=client], meets: created }
  sees: [POST, 201 Created]
relay:
  sees: ["system:kube-scheduler"]
start:
  wrong:
    - { do: [kubectl get events], meets: deleted }
