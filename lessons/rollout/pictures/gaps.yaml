grid: |
  service  service  service
  old      ready    new
boxes:
  service: { kind: Service, name: kubia }
  old: { kind: Pod, name: v1, note: { en: "has stopped", ko: "이미 멈춤" }, state: error }
  ready: { kind: Pod, name: v2, note: { en: "serving", ko: "응답 중" }, state: ok }
  new: { kind: Pod, name: v2, note: { en: "still loading", ko: "아직 로딩 중" }, state: error }
arrows:
  - { from: service, to: ready }
frames:
  - caption:
      en: "Without the settings, some requests come too late, and some too early."
      ko: "설정이 없으면 너무 늦게 온 요청과 너무 일찍 온 요청이 실패합니다."
    arrows: [{ from: service, to: old, type: blocked }, { from: service, to: new, type: blocked }]
  - caption:
      en: "With them, the old pod responds a little longer, and the new one gets nothing yet."
      ko: "설정이 있으면 이전 파드는 조금 더 응답하고, 새 파드에는 아직 요청이 가지 않습니다."
    set: { old: { note: { en: "waits in preStop", ko: "preStop에서 대기" }, state: ok }, new: { state: normal } }
    arrows: [{ from: service, to: old }]
