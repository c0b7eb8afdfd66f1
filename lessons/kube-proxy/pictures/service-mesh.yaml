grid: |
  a   .  b
  pa  .  pb
widths: [3, 1, 3]
boxes:
  a: { icon: container, name: { en: App, ko: 앱 } }
  b: { icon: container, name: { en: App, ko: 앱 } }
  pa: { icon: network, name: { en: Proxy, ko: 프록시 }, note: { en: "picks a pod, retries", ko: "파드 선택, 재시도" }, state: active }
  pb: { icon: network, name: { en: Proxy, ko: 프록시 }, note: { en: verifies the client, ko: 클라이언트 확인 }, state: active }
  shop: { kind: Pod, name: shop, has: [a, pa] }
  cart: { kind: Pod, name: cart, has: [b, pb] }
arrows:
  - { from: a, to: pa }
  - { from: pa, to: pb, label: { en: encrypted, ko: 암호화 } }
  - { from: pb, to: b }
