definition:
  en: In the **pod network**, every pod has its own IP address and can reach pods on any node without NAT. A **CNI** plugin implements this, with routes or an overlay.
  ko: "**파드 네트워크**에서는 파드마다 IP 주소가 있고, 어느 노드의 파드와도 NAT 없이 통신합니다. **CNI** 플러그인이 라우팅이나 오버레이(overlay)로 이를 구현합니다."
atWork:
  en: Choose a pod address range that doesn't overlap your other networks. If only traffic between nodes fails, check the CNI plugin and the firewall.
  ko: 파드의 주소 대역은 기존 네트워크와 겹치지 않게 정합니다. 노드를 넘는 통신만 실패하면 CNI 플러그인과 방화벽을 확인합니다.
commands:
  - run: kubectl get pods -o wide
    purpose: { en: Each pod's IP and node, ko: 파드의 IP와 노드 조회 }
  - run: kubectl get nodes -o "custom-columns=NODE:.metadata.name,CIDR:.spec.podCIDR"
    purpose: { en: Each node's range, ko: 노드별 대역 조회 }
  - run: kubectl exec node-tools -- ip route
    purpose: { en: "A node's routes, from a hostNetwork pod (before Clean up)", ko: hostNetwork 파드에서 노드의 경로 확인 (실습 리소스를 지우기 전에) }
page:
  en: https://kubernetes.io/docs/concepts/cluster-administration/networking/
  ko: https://kubernetes.io/ko/docs/concepts/cluster-administration/networking/
