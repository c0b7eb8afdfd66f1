run:
  wrong:
    - { do: [kubectl run kubia --image=nginx], meets: pod, undo: [kubectl delete pod kubia] }
inside:
  wrong:
    - { do: [kubectl exec kubia -- hostname], meets: asked }
  sees: ["You've hit kubia"]
port-forward:
  wrong:
    - { do: [kubectl exec kubia -- curl -sS localhost:8080], meets: tunnel }
old-command:
  sees: ["unknown flag: --generator"]
typo:
  wrong:
    - { do: [kubectl run typo --image=luksa/kubia, kubectl wait --for=condition=Ready pod/typo], meets: ready, undo: [kubectl delete pod typo] }
  more: [{ passed: failed }, kubectl set image pod/typo typo=luksa/kubia]
