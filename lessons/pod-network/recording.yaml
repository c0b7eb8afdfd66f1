# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  client: client
  client.status.podIP: 10.244.0.4
  mine: mine
  mine.spec.nodeName: node-2
  mine.status.podIP: 10.244.1.2
  name: mine
  packet: packet-3
  server: server
  server.status.podIP: 10.244.2.2
steps:
  cni:
    - run: kubectl run {{name}} --image=busybox -- sleep 3600
      output: |
        | pod/mine created
    - run: kubectl exec {{name}} -- ip addr
      rule: 89ac58
      output: |
        | 1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000
        |     link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00
        |     inet 127.0.0.1/8 scope host lo
        |        valid_lft forever preferred_lft forever
        | 2: eth0@if5: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue qlen 1000
        |     link/ether 02:42:0a:f4:01:02 brd ff:ff:ff:ff:ff:ff
        >     inet 10.244.1.2/24 brd 10.244.1.255 scope global eth0
        |        valid_lft forever preferred_lft forever
    - run: kubectl get nodes -o "custom-columns=NODE:.metadata.name,POD ADDRESSES:.spec.podCIDR"
      rule: 7cb5c8
      output: |
        | NODE     POD ADDRESSES
        | node-1   10.244.0.0/24
        > node-2   10.244.1.0/24
        | node-3   10.244.2.0/24
  localhost:
    - run: kubectl exec server -c helper -- curl -sS localhost:8080
      output: |
        | You've hit server
    - run: kubectl exec client -- curl -sS localhost:8080
      rule: 6be07b
      output: |
        > curl: (7) Failed to connect to localhost port 8080 after 0 ms: Could not connect to server
        | command terminated with exit code 7
  across:
    - run: kubectl exec client -- curl -sS {{server.status.podIP}}:8080
      output: |
        | You've hit server
    - run: kubectl logs server -c server
      rule: 1f90fb
      output: |
        | Kubia server starting...
        | Received request from ::ffff:127.0.0.1
        > Received request from ::ffff:10.244.0.4
  overlay:
    - run: kubectl apply -f files/vxlan.yaml
      output: |
        | configmap/kube-flannel-cfg configured
    - run: kubectl exec node-tools -- ip route
      rule: 49d87b
      output: |
        | default via 172.18.0.1 dev eth0
        | 10.244.0.0/24 dev cni0 proto kernel scope link src 10.244.0.1
        > 10.244.1.0/24 via 10.244.1.0 dev flannel.1 onlink
        > 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink
        | 172.18.0.0/16 dev eth0 proto kernel scope link src 172.18.0.2
    - run: kubectl exec node-tools -- bridge fdb show dev flannel.1
      output: |
        | 02:42:0a:f4:01:00 dst 172.18.0.3 self permanent
        | 02:42:0a:f4:02:00 dst 172.18.0.4 self permanent
  routes:
    - run: kubectl apply -f files/host-gw.yaml
      output: |
        | configmap/kube-flannel-cfg configured
    - run: kubectl exec node-tools -- ip route
      rule: 7a43ff
      output: |
        | default via 172.18.0.1 dev eth0
        | 10.244.0.0/24 dev cni0 proto kernel scope link src 10.244.0.1
        | 10.244.1.0/24 via 172.18.0.3 dev eth0
        > 10.244.2.0/24 via 172.18.0.4 dev eth0
        | 172.18.0.0/16 dev eth0 proto kernel scope link src 172.18.0.2
    - run: kubectl get nodes -o "custom-columns=NODE:.metadata.name,INTERNAL-IP:.status.addresses[0].address"
      rule: 022f6a
      output: |
        | NODE     INTERNAL-IP
        | node-1   172.18.0.2
        | node-2   172.18.0.3
        > node-3   172.18.0.4
  own-name:
    - run: kubectl apply -f files/dns.yaml
      output: |
        | Warning: resource configmaps/coredns is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.
        | configmap/coredns configured
    - run: kubectl exec client -- nslookup ledger.corp.example
      rule: d90e3b
      output: |
        | Server:		10.96.0.10
        | Address:	10.96.0.10:53
        |
        | Name:	ledger.corp.example
        > Address: 192.0.2.10
  restore-dns:
    - run: kubectl apply -f files/dns-default.yaml
      output: |
        | configmap/coredns configured
