# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  name: second
  packet: to-shop
  shop: shop
  shop.spec.clusterIP: 10.107.231.224
steps:
  nobody:
    - run: drydock ssh node-2 "ip addr | grep inet"
      output: |
        |     inet 127.0.0.1/8 scope host lo
        |     inet 172.18.0.3/16 brd 172.18.255.255 scope global eth0
        |     inet 10.244.1.1/24 brd 10.244.1.255 scope global cni0
    - run: kubectl exec on-two -- ping -c 1 -W 1 {{shop.spec.clusterIP}}
      rule: c95d43
      output: |
        | PING 10.107.231.224 (10.107.231.224): 56 data bytes
        |
        | --- 10.107.231.224 ping statistics ---
        > 1 packets transmitted, 0 packets received, 100% packet loss
        | command terminated with exit code 1
    - run: kubectl exec on-two -- curl -sS {{shop.spec.clusterIP}}
      output: |
        | You've hit shop-66bf8d85f5-g85gs
  walk:
    - run: kubectl create -f files/packet.yaml
      output: |
        | packettrace.lab.drydock.dev/to-shop created
  rules:
    - run: drydock ssh node-2 "iptables-save | grep service-rules/shop"
      rule: d70606
      output: |
        ~
        | -A KUBE-SEP-7P7VMSUWF4DMBEBW -p tcp -m comment --comment "service-rules/shop" -m tcp -j DNAT --to-destination 10.244.2.3:8080
        ~
        | -A KUBE-SEP-F3EENLXUDXY4OPJG -p tcp -m comment --comment "service-rules/shop" -m tcp -j DNAT --to-destination 10.244.1.2:8080
        | -A KUBE-SERVICES -d 10.107.231.224/32 -p tcp -m comment --comment "service-rules/shop cluster IP" -m tcp --dport 80 -j KUBE-SVC-JXKTOOWXU2B276Z6
        ~
        > -A KUBE-SVC-JXKTOOWXU2B276Z6 -m comment --comment "service-rules/shop -> 10.244.1.2:8080" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-F3EENLXUDXY4OPJG
        | -A KUBE-SVC-JXKTOOWXU2B276Z6 -m comment --comment "service-rules/shop -> 10.244.2.3:8080" -j KUBE-SEP-7P7VMSUWF4DMBEBW
    - run: kubectl scale deployment shop --replicas=3
      output: |
        | deployment.apps/shop scaled
    - run: drydock ssh node-2 "iptables-save | grep service-rules/shop"
      rule: 6fc88c
      output: |
        ~
        > -A KUBE-SVC-JXKTOOWXU2B276Z6 -m comment --comment "service-rules/shop -> 10.244.0.4:8080" -m statistic --mode random --probability 0.33333333349 -j KUBE-SEP-BQCFPSY5YUTQBXQA
        > -A KUBE-SVC-JXKTOOWXU2B276Z6 -m comment --comment "service-rules/shop -> 10.244.1.2:8080" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-F3EENLXUDXY4OPJG
        | -A KUBE-SVC-JXKTOOWXU2B276Z6 -m comment --comment "service-rules/shop -> 10.244.2.3:8080" -j KUBE-SEP-7P7VMSUWF4DMBEBW
  stopped:
    - run: kubectl apply -f files/stop-proxy.yaml
      output: |
        | fault.lab.drydock.dev/stop-proxy created
    - run: kubectl expose svc shop --name={{name}} --target-port=8080
      output: |
        | service/second exposed
    - run: kubectl exec on-two -- curl -sS -m 2 shop {{name}}
      rule: 7abbf4
      output: |
        | You've hit shop-66bf8d85f5-g85gs
        > curl: (28) Connection timed out after 2000 milliseconds
        | command terminated with exit code 28
    - run: kubectl exec on-three -- curl -sS -m 2 shop {{name}}
      output: |
        | You've hit shop-66bf8d85f5-g85gs
        | You've hit shop-66bf8d85f5-gf8xr
  modes:
    - run: kubectl delete faults --all
      output: |
        | fault.lab.drydock.dev "stop-proxy" deleted
    - run: kubectl apply -f files/ipvs.yaml
      output: |
        | configmap/kube-proxy configured
    - run: kubectl exec on-two -- curl -sS shop shop shop shop shop shop
      output: |
        | You've hit shop-66bf8d85f5-hdqt5
        | You've hit shop-66bf8d85f5-gf8xr
        | You've hit shop-66bf8d85f5-g85gs
        | You've hit shop-66bf8d85f5-hdqt5
        | You've hit shop-66bf8d85f5-gf8xr
        | You've hit shop-66bf8d85f5-g85gs
    - run: drydock ssh node-2 "ipvsadm -Ln | grep -A 3 {{shop.spec.clusterIP}}:80"
      rule: d01cb5
      output: |
        > TCP  10.107.231.224:80 rr
        |   -> 10.244.0.4:8080              Masq    1      0          2
        |   -> 10.244.1.2:8080              Masq    1      0          2
        |   -> 10.244.2.3:8080              Masq    1      0          2
  nftables:
    - run: kubectl apply -f files/nftables.yaml
      output: |
        | configmap/kube-proxy configured
    - run: drydock ssh node-2 nft list map ip kube-proxy service-ips
      rule: 4cfae3
      output: |
        | table ip kube-proxy {
        | 	map service-ips {
        | 		type ipv4_addr . inet_proto . inet_service : verdict
        | 		comment "ClusterIP, ExternalIP and LoadBalancer IP traffic"
        | 		elements = { 10.96.0.1 . tcp . 443 : goto service-2QRHZV4L-default/kubernetes/tcp/https,
        | 			     10.96.0.10 . udp . 53 : goto service-FY5PMXPG-kube-system/kube-dns/udp/dns,
        | 			     10.96.0.10 . tcp . 53 : goto service-NWBZK7IH-kube-system/kube-dns/tcp/dns-tcp,
        | 			     10.105.109.68 . tcp . 80 : goto service-M66B3WPQ-service-rules/second/tcp/,
        > 			     10.107.231.224 . tcp . 80 : goto service-BMPWILGD-service-rules/shop/tcp/ }
        | 	}
        | }
