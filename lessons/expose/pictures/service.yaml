grid: |
  .       .        a
  caller  service  b
  .       .        c
widths: [4, 5, 5]
route: horizontal
boxes:
  caller: { kind: Pod, name: client }
  service: { kind: Service, name: kubia-http, note: [{ en: stable IP, ko: 고정 IP }, { en: selects app=kubia, ko: app=kubia 선택 }] }
  a: { kind: Pod, name: IP A, note: app=kubia }
  b: { kind: Pod, name: IP B, note: app=kubia }
  c: { kind: Pod, name: IP C, note: app=kubia, state: hidden }
arrows:
  - { from: caller, to: service }
  - { from: service, to: a }
  - { from: service, to: b }
  - { from: service, to: c }
frames:
  - caption:
      en: The client knows only the Service, which finds the pods by their label.
      ko: 클라이언트는 서비스만 알고, 파드는 서비스가 레이블로 찾습니다.
  - caption:
      en: A pod is replaced. The new one has another IP but the same label, so the Service finds it.
      ko: 파드가 교체되었습니다. IP는 달라도 레이블이 같으므로 서비스가 찾아냅니다.
    set: { a: { state: gone }, c: { state: ok } }
    arrows: [{ from: service, to: a, type: idle }]
