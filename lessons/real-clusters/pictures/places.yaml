grid: |
  a1  b1  c1
  a2  b2  c2
boxes:
  a1: { kind: Node, note: { en: a container, ko: 컨테이너 } }
  a2: { kind: Node, note: { en: a container, ko: 컨테이너 } }
  b1: { kind: Node, note: { en: a Linux server, ko: 리눅스 서버 } }
  b2: { kind: Node, note: { en: a Linux server, ko: 리눅스 서버 } }
  c1: { kind: Node, note: { en: a rented machine, ko: 빌린 가상 머신 } }
  c2: { kind: Node, note: { en: a rented machine, ko: 빌린 가상 머신 } }
  a: { icon: terminal, name: { en: One computer, ko: 컴퓨터 한 대 }, note: "minikube, kind", has: [a1, a2] }
  b: { icon: machine, name: { en: Your servers, ko: 자체 서버 }, note: kubeadm, has: [b1, b2] }
  c: { icon: cloud, name: { en: A cloud, ko: 클라우드 }, note: "EKS, AKS, GKE", has: [c1, c2] }
