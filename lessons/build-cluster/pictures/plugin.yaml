grid: |
  flannel  .  config
  dns      .  runtime
widths: [3, 1, 3]
boxes:
  flannel: { kind: Pod, name: flannel, note: 172.18.0.2, state: hidden }
  config: { icon: folder, name: /etc/cni/net.d, note: { en: empty, ko: 비어 있음 }, state: warning }
  runtime: { icon: container, name: containerd }
  dns: { kind: Pod, name: coredns, note: Pending, state: warning }
arrows:
  - { from: runtime, to: config, type: uses, label: { en: reads, ko: 읽기 } }
frames:
  - caption: { en: "containerd finds no network, so the node is `NotReady`.", ko: "네트워크 설정이 없어서 노드가 `NotReady`입니다." }
  - caption: { en: "Flannel's pod starts with the node's address, and copies its file.", ko: "Flannel 파드가 노드의 주소로 떠서 설정 파일을 복사합니다." }
    set: { flannel: { state: ok }, config: { state: ok, note: 10-flannel.conflist } }
    arrows: [{ from: flannel, to: config, label: { en: writes, ko: 작성 } }]
  - caption: { en: "The node is `Ready`, and CoreDNS gets an address of its own.", ko: "노드가 `Ready`가 되고 CoreDNS가 자기 주소를 받습니다." }
    set: { dns: { state: ok, note: 10.244.0.2 } }
    arrows: [{ from: runtime, to: dns, label: { en: starts, ko: 실행 } }]
