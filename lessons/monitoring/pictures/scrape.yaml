grid: |
  query       query       top
  prometheus  prometheus  server
  a           b           kubelet
boxes:
  query: { icon: user, name: { en: Your queries, ko: 쿼리 } }
  top: { icon: terminal, name: kubectl top }
  prometheus: { icon: gauge, name: Prometheus, note: { en: keeps a history, ko: 시간순으로 저장 }, state: active }
  server: { icon: gauge, name: metrics-server, note: { en: latest values only, ko: 최근 값만 보관 } }
  a: { kind: Pod, name: shop-a, note: /metrics }
  b: { kind: Pod, name: shop-b, note: /metrics }
  kubelet: { icon: program, name: kubelet, note: { en: "CPU, memory", ko: "CPU, 메모리" } }
arrows:
  - { from: query, to: prometheus }
  - { from: prometheus, to: a, label: { en: scrapes, ko: 스크레이프 } }
  - { from: prometheus, to: b, label: { en: scrapes, ko: 스크레이프 } }
  - { from: top, to: server }
  - { from: server, to: kubelet }
