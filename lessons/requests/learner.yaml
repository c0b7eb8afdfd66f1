fill:
  wrong:
    - { do: [kubectl scale deployment/sleepy --replicas=5], meets: failed, undo: [kubectl scale deployment/sleepy --replicas=6] }
  sees: [CPU(%)]
pack:
  wrong:
    - { do: [kubectl scale deployment/sleepy --replicas=9], meets: wanted }
  values: { cpu: "1300" }
strategy:
  wrong:
    - { do: [kubectl scale deployment/sleepy --replicas=3], meets: chosen }
  more:
    - { passed: ready }
    - { run: "kubectl get pods -l placed=packed -o jsonpath={.items[*].spec.nodeName}", until: node-1 node-1 node-1 }
limit:
  sees: [OOMKilled]
enough:
  wrong:
    - { do: [kubectl set resources deployment/report --limits=memory=4Gi], meets: limit }
