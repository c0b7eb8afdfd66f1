election:
  wrong:
    - do: ["kubectl patch raftmember {{first}} --type=merge --patch-file=files/start.yaml"]
      meets: stopped
replicate:
  values: { word: anchor }
  wrong:
    - do: [kubectl create configmap note --from-literal=other=anchor]
      meets: written
      undo: [kubectl delete configmap note]
  sees: [configmaps/note]
back:
  sees: ["word: {{word}}"]
four-properties:
  # A person needs longer to type than the load balancer needs to take the slow API server out.
  instead:
    - kubectl patch raftmember {{first}} --type=merge --patch-file=files/slow.yaml
    - { run: 'kubectl get raftmember {{first}} -o "jsonpath={.status.serving}"', until: "false" }
    - kubectl label configmap note checked=yes
  wrong:
    - { do: [kubectl label configmap note checked=yes], meets: written, undo: [kubectl label configmap note checked-] }
