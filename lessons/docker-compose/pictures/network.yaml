grid: |
  .         dns     net
  stranger  friend  store
boxes:
  stranger: { icon: container, name: stranger, note: { en: can't look up names, ko: DNS 조회 실패 }, state: error }
  dns: { icon: program, name: DNS }
  friend: { icon: container, name: friend }
  store: { icon: container, name: store }
  default: { icon: network, name: bridge, has: [stranger], title: bottom }
  net: { icon: network, name: { en: Your network, ko: 직접 만든 네트워크 }, has: [dns, friend, store], title: bottom }
frames:
  - caption: { en: "On your own network, a container queries Docker's DNS for `store`.", ko: "직접 만든 네트워크에서는 도커의 DNS에서 `store`의 주소를 조회합니다." }
    arrows: [{ from: friend, to: dns, label: "store?" }]
  - caption: { en: "It gets the address, and connects. No port is published.", ko: 주소를 받아 바로 접속합니다. 포트는 공개하지 않았습니다. }
    set: { store: { state: ok } }
    arrows: [{ from: dns, to: friend, type: step, label: { en: its IP, ko: IP 주소 } }, { from: friend, to: store }]
