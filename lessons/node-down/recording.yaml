# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  copies: "4"
  fresh: web-77cd7855cf-28r7h
  fresh.spec.nodeName: node-3
  lonely: lonely
steps:
  off:
    - run: kubectl apply -f files/plug.yaml
      output: |
        | fault.lab.drydock.dev/plug created
    - run: kubectl describe node node-9
      rule: fb0c2a
      output: |
        | Name:               node-9
        ~
        | Conditions:
        |   Type             Status    LastHeartbeatTime                 LastTransitionTime                Reason              Message
        |   ----             ------    -----------------                 ------------------                ------              -------
        ~
        >   Ready            Unknown   Sat, 02 Jan 2027 06:12:54 +0000   Sat, 02 Jan 2027 06:13:54 +0000   NodeStatusUnknown   Kubelet stopped posting node status.
        ~
  moved:
    - run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
      output: |
        | clock.lab.drydock.dev/cluster patched
  lonely:
    - run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
      output: |
        | clock.lab.drydock.dev/cluster patched
    - run: kubectl delete faults --all
      output: |
        | fault.lab.drydock.dev "plug" deleted
    - run: kubectl get pods
      output: |
        | NAME                   READY   STATUS    RESTARTS   AGE
        | web-77cd7855cf-28r7h   1/1     Running   0          73s
        | web-77cd7855cf-ss29n   1/1     Running   0          73s
  again:
    - run: kubectl scale deployment/web --replicas={{copies}}
      output: |
        | deployment.apps/web scaled
    - run: drydock ssh node-9 systemctl stop kubelet
    - run: drydock ssh node-9 crictl ps
      rule: 509eb5
      output: |
        | CONTAINER           IMAGE               CREATED             STATE               NAME                ATTEMPT             POD ID              POD                    NAMESPACE
        > 804698ac13a4e       b0db0360fc95d       6 seconds ago       Running             web                 0                   98f7f80dbc81f       web-77cd7855cf-ttwbl   node-down
        > 9e33fa8f3a089       b0db0360fc95d       6 seconds ago       Running             web                 0                   78f30636121bc       web-77cd7855cf-bptqd   node-down
        | edddc539e33c0       626b7379e9759       15 seconds ago      Running             kube-proxy          1                   70a5fd3322789       kube-proxy-78m6z       kube-system
    - run: drydock ssh node-9 systemctl start kubelet
  drain:
    - run: kubectl drain node-9 --ignore-daemonsets
      rule: 4ab494
      output: |
        | node/node-9 cordoned
        | Warning: ignoring DaemonSet-managed Pods: kube-system/kube-proxy-78m6z
        | evicting pod node-down/web-77cd7855cf-bptqd
        | evicting pod node-down/web-77cd7855cf-ttwbl
        > pod/web-77cd7855cf-bptqd evicted
        > pod/web-77cd7855cf-ttwbl evicted
        | node/node-9 drained
  reserve:
    - run: kubectl taint node node-9 team=ml:NoSchedule --overwrite
      output: |
        | node/node-9 modified
    - run: kubectl uncordon node-9
      output: |
        | node/node-9 uncordoned
    - run: kubectl apply -f files/train.yaml
      output: |
        | deployment.apps/train created
