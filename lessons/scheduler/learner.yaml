filter:
  wrong:
    - { do: [kubectl apply -f files/big.yaml], meets: early, undo: [kubectl delete pod big] }
bind:
  sees: [Successfully assigned scheduler/big to node-3, default-scheduler]
score:
  values: { name: mine }
  wrong:
    - do: [kubectl uncordon node-2, "kubectl run {{name}} --image=httpd"]
      meets: image
      undo: ["kubectl delete pod {{name}}", kubectl cordon node-2]
  sees: [node-2=]
picky:
  sees:
    - "2 node(s) didn't match Pod's node affinity/selector"
    - 1 node(s) were unschedulable
    - kubectl uncordon node-1
    - nodeSelector
pending:
  wrong:
    - { do: [kubectl label pod picky disk=ssd], meets: pod }
    - do:
        - kubectl label node node-2 disk=ssd
        - { passed: runs }
      meets: place
      undo:
        - kubectl label nodes --all disk-
        - kubectl delete pod picky
        - kubectl apply -f files/picky.yaml
apart:
  wrong:
    - { do: [kubectl apply -f files/pay.yaml], meets: rule }
    - do:
        - { file: files/pay.yaml, from: solutions/pay.yaml, replace: "pay\n              topologyKey", with: "shop\n              topologyKey" }
        - kubectl apply -f files/pay.yaml
      meets: rule
  also:
    - do:
        - file: files/pay.yaml
          from: solutions/pay.yaml
          replace: "matchLabels:\n                  app: pay"
          with: "matchExpressions: [{ key: app, operator: In, values: [pay] }]"
        - kubectl apply -f files/pay.yaml
      undo: [kubectl delete deployment pay, { file: files/pay.yaml, from: files/pay.yaml }]
  first:
    - { file: files/pay.yaml, from: solutions/pay.yaml }
too-many:
  instead:
    - kubectl scale deployment/pay --replicas=8
    - { passed: tried }
    - { run: kubectl get events, until: didn't match pod anti-affinity rules }
    - kubectl scale deployment/pay --replicas=2
