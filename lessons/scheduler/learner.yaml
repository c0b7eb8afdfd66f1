filter:
  wrong:
    - { do: [kubectl apply -f files/big.yaml], meets: early, undo: [kubectl delete pod big] }
bind:
  sees: [Successfully assigned scheduler/big to node-3, default-scheduler]
score:
  values: { name: mine }
  sees: [node-2=]
picky:
  sees:
    - "2 node(s) didn't match Pod's node affinity/selector"
    - 1 node(s) were unschedulable
    - The pod needs a node with disk=ssd.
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
