contexts:
  sees: [Switched to context "harbour"]
same-file:
  values: { copies: "3" }
  wrong:
    - do: [kubectl apply -f files/shop.yaml --context=drydock]
      meets: here
      undo: [kubectl delete deployment shop --context=drydock]
  first: [{ file: files/shop.yaml, replace: "replicas: 1", with: "replicas: {{copies}}" }]
back:
  wrong:
    - { do: [kubectl apply -f files/shop.yaml], meets: here }
  sees: [deployments.apps "shop" not found]
