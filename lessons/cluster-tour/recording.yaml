# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  copies: "3"
  waiting: kubia-6f5cb6d579-62p9x
steps:
  nodes:
    - run: kubectl get nodes
      rule: e2a31a
      output: |
        | NAME     STATUS   ROLES           AGE   VERSION
        > node-1   Ready    control-plane   3s    v1.36.0
        | node-2   Ready    <none>          3s    v1.36.0
        | node-3   Ready    <none>          3s    v1.36.0
  control-plane:
    - run: drydock ssh node-2 ps -e
      rule: 006a1d
      output: |
        |     PID TTY          TIME CMD
        |       1 ?        00:00:00 init
        >       2 ?        00:00:00 containerd
        >       3 ?        00:00:00 kubelet
        |       4 ?        00:00:00 kube-proxy
        |       5 ?        00:00:00 node
        |       6 ?        00:00:00 bash
        |       7 ?        00:00:00 ps
    - run: kubectl get pods -n kube-system
      rule: bd0d6c
      output: |
        | NAME                             READY   STATUS    RESTARTS   AGE
        | coredns-56cfcb5db4-lfdt5         1/1     Running   0          10s
        | coredns-56cfcb5db4-wr7vh         1/1     Running   0          10s
        | etcd-node-1                      1/1     Running   0          10s
        | kube-apiserver-node-1            1/1     Running   0          10s
        | kube-controller-manager-node-1   1/1     Running   0          10s
        > kube-proxy-64svd                 1/1     Running   0          10s
        > kube-proxy-cd9d2                 1/1     Running   0          10s
        > kube-proxy-wcq59                 1/1     Running   0          10s
        | kube-scheduler-node-1            1/1     Running   0          10s
  stop-one:
    - run: kubectl apply -f files/stop-scheduler.yaml
      output: |
        | fault.lab.drydock.dev/stop-scheduler created
    - run: kubectl scale deployment/kubia --replicas={{copies}}
      output: |
        | deployment.apps/kubia scaled
    - run: kubectl exec client -- curl -sS http://kubia
      output: |
        | You've hit kubia-6f5cb6d579-nxqq4
  who-talks:
    - run: kubectl delete faults --all
      output: |
        | fault.lab.drydock.dev "stop-scheduler" deleted
    - run: kubectl get requesttraces --field-selector spec.name={{waiting}},spec.verb!=get
      rule: e17e3a
      output: |
        | NAME         USER                                                      VERB     RESOURCE       NAMESPACE      NAME                     CODE   TOOK   REVISION
        | 0000000575   system:serviceaccount:kube-system:replicaset-controller   create   pods           cluster-tour   kubia-6f5cb6d579-62p9x   201    0µs    194
        > 0000000645   system:kube-scheduler                                     create   pods/binding   cluster-tour   kubia-6f5cb6d579-62p9x   201    0µs    208
        | 0000000646   system:node:node-1                                        update   pods/status    cluster-tour   kubia-6f5cb6d579-62p9x   200    0µs    209
