grid: |
  client  client
  kernel  kernel
  a       b
boxes:
  client: { kind: Pod, name: on-two }
  kernel: { icon: network, name: { en: "Kernel", ko: "커널" }, note: { en: "rule: 10.96.0.20:80 → shop-a or shop-b", ko: "규칙: 10.96.0.20:80 → shop-a 또는 shop-b" } }
  node: { kind: Node, name: node-2, has: [client, kernel] }
  a: { icon: Pod, name: shop-a, note: 10.244.0.17 }
  b: { icon: Pod, name: shop-b, note: 10.244.2.18 }
frames:
  - caption:
      en: "The pod sends a packet to the Service's IP."
      ko: "파드가 서비스의 IP로 패킷을 보냅니다."
    arrows: [{ from: client, to: kernel, label: { en: "to 10.96.0.20:80", ko: "목적지 10.96.0.20:80" } }]
  - caption:
      en: "Still on the client's node, the kernel picks a pod and rewrites the destination."
      ko: "클라이언트 노드의 커널이 파드를 고르고 목적지를 바꿉니다."
    set: { kernel: { state: active }, b: { state: active } }
    arrows: [{ from: client, to: kernel }, { from: kernel, to: b, label: "DNAT" }]
  - caption:
      en: "The response gets the Service's address as its sender, so the client notices nothing."
      ko: "응답의 출발지를 서비스의 주소로 되돌리므로 클라이언트는 알아차리지 못합니다."
    set: { kernel: { note: "conntrack: 10.96.0.20:80 = 10.244.2.18:8080" } }
    arrows: [{ from: b, to: kernel }, { from: kernel, to: client, label: { en: "from 10.96.0.20:80", ko: "출발지 10.96.0.20:80" } }]
