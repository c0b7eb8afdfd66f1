grid: |
  you      api      etcd
  app      kubelet  .
boxes:
  you: { icon: terminal, name: kubectl }
  api: { icon: program, name: { en: API server, ko: API 서버 } }
  etcd: { icon: disk, name: etcd }
  plane: { icon: cloud, name: { en: Run by the provider, ko: 클라우드가 운영 }, has: [api, etcd] }
  app: { kind: Pod, note: { en: your responsibility, ko: 사용자 책임 }, state: active }
  kubelet: { icon: program, name: kubelet }
  node: { kind: Node, note: { en: shared responsibility, ko: 클라우드와 함께 관리 }, has: [app, kubelet], title: bottom }
arrows:
  - { from: you, to: api }
  - { from: api, to: etcd, type: uses }
  - { from: kubelet, to: api }
  - { from: kubelet, to: app, type: step }
