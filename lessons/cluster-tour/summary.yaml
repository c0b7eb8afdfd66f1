definition:
  en: "The **control plane** manages a cluster: API server, etcd, scheduler and controller manager. Each **node** runs pods with a kubelet and a container runtime, and usually has kube-proxy."
  ko: "**컨트롤 플레인**(control plane)은 API 서버, etcd, 스케줄러, 컨트롤러 매니저로 클러스터를 관리합니다. **노드**(Node)는 kubelet과 컨테이너 런타임으로 파드를 실행하며, 보통 kube-proxy도 함께 둡니다."
atWork:
  en: Knowing each component's job narrows down an outage. Without the scheduler, for example, running pods carry on but new ones stay `Pending`.
  ko: 컴포넌트의 역할을 알면 장애 원인을 빨리 좁힐 수 있습니다. 예를 들어 스케줄러가 멈추면 기존 파드는 계속 실행되고 새 파드만 `Pending`에 머뭅니다.
commands:
  - run: kubectl get nodes
    purpose: { en: List nodes, ko: 노드 조회 }
  - run: kubectl get pods -n kube-system -o wide
    purpose: { en: List components, ko: 컴포넌트 조회 }
  - run: drydock ssh node-2 ps -e
    purpose: { en: List a node's processes, ko: 노드의 프로세스 조회 }
page:
  en: https://kubernetes.io/docs/concepts/overview/components/
  ko: https://kubernetes.io/ko/docs/concepts/overview/components/
