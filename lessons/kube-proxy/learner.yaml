nobody:
  sees: [inet 172.18.0.3/16, 100% packet loss, "You've hit shop-"]
walk:
  more: [kubectl get packettrace to-shop -o jsonpath-file=files/hops.txt]
  sees: [KUBE-SVC-, KUBE-SEP-, DNAT]
rules:
  wrong:
    - { do: [drydock ssh node-2 iptables-save], meets: three }
  more:
    - { run: drydock ssh node-2 "iptables-save | grep service-rules/shop", until: probability 0.33333333349 }
  sees: [--probability 0.50000000000, --to-destination 10.244.]
stopped:
  values: { name: second }
  wrong:
    - { do: [kubectl exec on-two -- curl -sS shop], meets: stopped }
    - do:
        - kubectl expose svc shop --name=second --target-port=8080
      meets: service
    - do:
        - kubectl apply -f files/stop-proxy.yaml
        - { passed: stopped }
      meets: service
      undo:
        - kubectl delete service second
  instead:
    - kubectl apply -f files/stop-proxy.yaml
    - { passed: stopped }
    - kubectl expose svc shop --name={{name}} --target-port=8080
    - { passed: service }
    - kubectl exec on-two -- curl -sS -m 2 shop {{name}}
    - { run: "kubectl exec on-three -- curl -sS -m 2 shop {{name}}", until: "You've hit shop-" }
  sees: [timed out, "You've hit shop-"]
modes:
  wrong:
    - { do: [kubectl exec on-three -- curl -sS shop], meets: ipvs }
  instead:
    - kubectl delete faults --all
    - { passed: running }
    - kubectl apply -f files/ipvs.yaml
    - { passed: ipvs }
    - { run: kubectl exec on-two -- curl -sS shop shop shop shop shop shop, until: "You've hit shop-" }
    - drydock ssh node-2 "ipvsadm -Ln | grep -A 3 {{shop.spec.clusterIP}}:80"
  sees: [":80 rr"]
nftables:
  wrong:
    - { do: [kubectl apply -f files/nftables.yaml], meets: map }
  instead:
    - { file: files/nftables.yaml, replace: ___, with: nftables }
    - kubectl apply -f files/nftables.yaml
    - { passed: map }
    - drydock ssh node-2 nft list map ip kube-proxy service-ips
  sees: [service-rules/shop, "tcp . 80 : goto"]
