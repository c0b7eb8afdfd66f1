grid: |
  api     api     api
  .       proxy   .
  client  kernel  pod
widths: [4, 5, 4]
boxes:
  api: { icon: program, name: { en: "API server", ko: "API 서버" }, note: { en: "Services: shop", ko: "서비스: shop" } }
  proxy: { icon: program, name: kube-proxy }
  client: { kind: Pod, name: on-two }
  kernel: { icon: network, name: { en: "Kernel", ko: "커널" }, note: { en: "rules: shop", ko: "규칙: shop" } }
  pod: { kind: Pod, name: shop-a }
arrows:
  - { from: api, to: proxy, type: step, label: { en: "changes", ko: "변경 알림" } }
  - { from: proxy, to: kernel, type: step, label: { en: "writes", ko: "규칙 쓰기" } }
  - { from: client, to: kernel }
  - { from: kernel, to: pod }
frames:
  - caption:
      en: "Changes come from above. Requests go only through the kernel."
      ko: "변경은 위에서 내려오고, 요청은 커널만 지납니다."
  - caption:
      en: "Without kube-proxy, `shop` still works, but the new Service `cart` gets no rule."
      ko: "kube-proxy가 멈춰도 `shop`은 되지만, 새 서비스 `cart`의 규칙은 생기지 않습니다."
    set: { api: { note: { en: "Services: shop, cart", ko: "서비스: shop, cart" } }, proxy: { state: error }, kernel: { state: warning } }
    arrows: [{ from: api, to: proxy, type: idle }, { from: proxy, to: kernel, type: idle }]
  - caption:
      en: "Once it runs again, it catches up."
      ko: "다시 실행되면 밀린 변경을 반영합니다."
    set: { proxy: { state: ok }, kernel: { state: ok, note: { en: "rules: shop, cart", ko: "규칙: shop, cart" } } }
