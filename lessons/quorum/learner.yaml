three:
  wrong:
    - { do: [kubectl scale controlplane lab --replicas=2], meets: three }
    - { do: [kubectl scale controlplane lab --replicas=5], meets: five }
  sees: [kube-apiserver-3-node-1]
  instead:
    - kubectl scale controlplane lab --replicas=3
    - { passed: three }
    - { run: kubectl get pods -n kube-system, until: kube-apiserver-3-node-1 }
    - kubectl cluster-info
one-down:
  values: { word: anchor }
  wrong:
    - do: [kubectl create configmap order --from-literal=item=anchor]
      meets: written
      undo: [kubectl delete configmap order]
two-down:
  wrong:
    - do: [kubectl scale deployment/shop --replicas=2]
      meets: lost
    # A restart of the cluster does the same.
    - do: [kubectl patch raftmember etcd-3 --type=merge --patch-file=files/start.yaml]
      meets: third
      undo: [kubectl patch raftmember etcd-3 --type=merge --patch-file=files/stop.yaml]
    - do: [kubectl patch raftmember etcd-1 --type=merge --patch-file=files/stop.yaml]
      meets: all
      undo:
        - kubectl patch raftmember etcd-1 --type=merge --patch-file=files/start.yaml
        - { run: kubectl get controlplane lab, until: 2/3 }
  sees: ["error: no objects passed to scale etcdserver: request timed out", Welcome to nginx]
heal:
  instead:
    - kubectl patch raftmember etcd-3 --type=merge --patch-file=files/start.yaml
    - kubectl get configmap order -o yaml
    - { run: kubectl scale deployment/shop --replicas=4, until: scaled }
  sees: ["item: {{word}}"]
