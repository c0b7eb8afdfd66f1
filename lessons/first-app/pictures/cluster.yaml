grid: |
  kubectl  api  other
  .        app  app
boxes:
  kubectl: { icon: terminal, name: kubectl }
  api: { icon: program, name: { en: API server, ko: API 서버 } }
  other: { icon: Node, name: { en: Another node, ko: 다른 노드 } }
  app: { icon: container, name: { en: Container, ko: 컨테이너 }, note: { en: image luksa/kubia, ko: 이미지 luksa/kubia } }
  pod: { kind: Pod, name: kubia, has: [app] }
  node: { icon: Node, name: { en: Node, ko: 노드 }, has: [pod] }
  cluster: { icon: cloud, name: { en: Cluster, ko: 클러스터 }, has: [api, other, node] }
arrows:
  - { from: kubectl, to: api }
  - { from: api, to: node, type: step }
