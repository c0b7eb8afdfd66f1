definition:
  en: "**kube-proxy** turns Services and EndpointSlices into kernel rules on each node, using iptables, nftables or IPVS. The kernel then rewrites a Service's virtual IP to a pod's IP."
  ko: "**kube-proxy**는 노드마다 서비스와 엔드포인트슬라이스를 iptables, nftables, IPVS 같은 커널 규칙으로 바꿉니다. 커널은 이 규칙에 따라 서비스의 가상 IP를 파드의 IP로 변환합니다."
atWork:
  en: If a Service fails from only one node, check kube-proxy there. Test with curl, because a cluster IP may not respond to ping.
  ko: 특정 노드에서만 서비스 요청이 실패하면 그 노드의 kube-proxy를 확인합니다. 클러스터 IP는 ping에 응답하지 않을 수 있으므로 curl로 테스트합니다.
commands:
  - run: kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
    purpose: { en: Check it on each node, ko: 노드별 상태 확인 }
  - run: kubectl get configmap kube-proxy -n kube-system -o yaml
    purpose: { en: Read its mode, ko: 모드 확인 }
  - run: drydock ssh node-2 iptables-save
    purpose: { en: Read a node's rules in iptables mode, ko: iptables 모드에서 노드의 규칙 확인 }
  - run: drydock ssh node-2 nft list ruleset
    purpose: { en: Read them in nftables mode, ko: nftables 모드에서 규칙 확인 }
page:
  en: https://kubernetes.io/docs/reference/networking/virtual-ips/
  ko: https://kubernetes.io/ko/docs/reference/networking/virtual-ips/
