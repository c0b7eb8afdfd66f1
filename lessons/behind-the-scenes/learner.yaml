post:
  wrong:
    - { do: [kubectl apply -f files/kubia-deployment.yaml --dry-run=client], meets: created }
  sees: [POST, 201 Created]
start:
  wrong:
    - { do: [kubectl get events], meets: deleted }
  more:
    - { run: "kubectl get events --field-selector involvedObject.name={{last}}", until: Started }
