grid: |
  service  service
  old      new
  db       db
boxes:
  service: { kind: Service, name: api }
  old: { kind: Pod, name: { en: "version 1", ko: "버전 1" }, note: { en: "serving", ko: "응답 중" }, state: ok }
  new: { kind: Pod, name: { en: "version 2", ko: "버전 2" }, note: { en: "starting", ko: "시작 중" }, state: warning }
  db: { kind: Pod, name: db }
frames:
  - caption:
      en: "The new pod runs, but gets no requests yet."
      ko: "새 파드는 실행 중이지만 아직 요청을 받지 않습니다."
    arrows: [{ from: service, to: old }, { from: service, to: new, type: idle }, { from: old, to: db }]
  - caption:
      en: "The old pod stops only once the new one can respond."
      ko: "새 파드가 응답할 수 있게 된 뒤에야 이전 파드가 종료됩니다."
    set: { old: { state: gone, note: { en: "stopped", ko: "종료됨" } }, new: { state: ok, note: { en: "serving", ko: "응답 중" } } }
    arrows: [{ from: service, to: new }, { from: new, to: db }]
