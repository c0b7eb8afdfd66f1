grid: |
  service  service  service
  a        b        c
boxes:
  service: { kind: Service, name: web }
  a: { kind: Pod, name: web-a, note: { en: "evicted", ko: "축출됨" }, state: gone }
  b: { kind: Pod, name: web-b, note: { en: "serving", ko: "응답 중" }, state: ok }
  c: { kind: Pod, name: web-c, note: { en: "starting", ko: "시작 중" }, state: warning }
  drained: { icon: Node, name: node-2, note: { en: "being drained", ko: "드레인 중" }, has: [a, b], title: bottom }
  other: { icon: Node, name: node-3, has: [c], title: bottom }
frames:
  - caption:
      en: "One pod was evicted. The drain waits, because the other is the last ready one."
      ko: "파드 하나가 축출됐습니다. 준비된 파드가 하나뿐이므로 드레인은 기다립니다."
    arrows: [{ from: service, to: b }]
  - caption:
      en: "The replacement is ready, so the drain goes on. The API moves in the same way."
      ko: "새 파드가 준비되면 드레인이 이어집니다. API도 같은 방식으로 옮겨집니다."
    set: { b: { state: gone, note: { en: "evicted", ko: "축출됨" } }, c: { state: ok, note: { en: "serving", ko: "응답 중" } } }
    arrows: [{ from: service, to: c }]
