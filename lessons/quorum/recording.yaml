# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  member: etcd-3
  shop: shop
  shop.spec.ports.0.nodePort: "31042"
  word: anchor
steps:
  three:
    - run: kubectl scale controlplane lab --replicas=3
      output: |
        | controlplane.lab.drydock.dev/lab scaled
    - run: kubectl get pods -n kube-system
      rule: 2f4799
      output: |
        | NAME                               READY   STATUS    RESTARTS   AGE
        | coredns-56cfcb5db4-88b9s           1/1     Running   0          7s
        | coredns-56cfcb5db4-g7gjr           1/1     Running   0          7s
        | etcd-2-node-1                      1/1     Running   0          3s
        | etcd-3-node-1                      1/1     Running   0          3s
        | etcd-node-1                        1/1     Running   0          7s
        > kube-apiserver-2-node-1            1/1     Running   0          3s
        > kube-apiserver-3-node-1            1/1     Running   0          3s
        > kube-apiserver-node-1              1/1     Running   0          7s
        | kube-controller-manager-2-node-1   1/1     Running   0          3s
        | kube-controller-manager-3-node-1   1/1     Running   0          3s
        | kube-controller-manager-node-1     1/1     Running   0          7s
        | kube-proxy-2tlw2                   1/1     Running   0          7s
        | kube-proxy-tt47q                   1/1     Running   0          7s
        | kube-proxy-vxljc                   1/1     Running   0          7s
        | kube-scheduler-2-node-1            1/1     Running   0          3s
        | kube-scheduler-3-node-1            1/1     Running   0          3s
        | kube-scheduler-node-1              1/1     Running   0          7s
    - run: kubectl cluster-info
      rule: 41eca4
      output: |
        > Kubernetes control plane is running at https://127.0.0.1:39251
        | CoreDNS is running at https://127.0.0.1:39251/api/v1/namespaces/kube-system/services/kube-dns:dns/proxy
        |
        | To further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.
  one-down:
    - run: kubectl patch raftmember etcd-3 --type=merge --patch-file=files/stop.yaml
      output: |
        | raftmember.lab.drydock.dev/etcd-3 patched
    - run: kubectl create configmap order --from-literal=item={{word}}
      output: |
        | configmap/order created
  two-down:
    - run: kubectl patch raftmember etcd-2 --type=merge --patch-file=files/stop.yaml
      output: |
        | raftmember.lab.drydock.dev/etcd-2 patched
    - run: kubectl scale deployment/shop --replicas=3
      rule: 98c018
      output: |
        > error: no objects passed to scale etcdserver: request timed out
    - run: curl http://localhost:{{shop.spec.ports.0.nodePort}}
      rule: "98e890"
      output: |
        | <!DOCTYPE html>
        | <html>
        | <head>
        > <title>Welcome to nginx!</title>
        ~
  heal:
    - run: kubectl patch raftmember etcd-3 --type=merge --patch-file=files/start.yaml
      output: |
        | raftmember.lab.drydock.dev/etcd-3 patched
    - run: kubectl get configmap order -o yaml
      rule: 79cb92
      output: |
        | apiVersion: v1
        | data:
        >   item: anchor
        | kind: ConfigMap
        | metadata:
        |   creationTimestamp: "2027-01-02T06:14:48Z"
        |   name: order
        |   namespace: quorum
        |   resourceVersion: "209"
        |   uid: 7c8883df-87ab-4523-815f-1af292a6b4d1
    - run: kubectl scale deployment/shop --replicas=4
      output: |
        | deployment.apps/shop scaled
  four:
    - run: kubectl get controlplane lab
      rule: 5ae3f9
      output: |
        | NAME   READY   QUORUM   HAS QUORUM
        > lab    2/3     2        true
