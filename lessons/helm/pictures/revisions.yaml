grid: |
  one  two  three
  app  app  app
boxes:
  one: { kind: Secret, name: { en: Revision 1, ko: 리비전 1 }, note: ["page.greeting:", Welcome], state: active }
  two: { kind: Secret, name: { en: Revision 2, ko: 리비전 2 }, note: "replicaCount: 3", state: hidden }
  three: { kind: Secret, name: { en: Revision 3, ko: 리비전 3 }, note: ["page.greeting:", Welcome], state: hidden }
  app: { kind: Deployment, name: web, note: { en: 1 pod serves Welcome, ko: "파드 1개, 응답은 Welcome" } }
frames:
  - caption: { en: The installation set the greeting. The number of pods was the chart's default., ko: 설치할 때는 인사말만 정했습니다. 파드 수는 차트의 기본값입니다. }
    arrows: [{ from: one, to: app, type: step, label: install }]
  - caption: { en: "The upgrade set the number of pods, so now the greeting is the default.", ko: 업그레이드할 때는 파드 수만 정했으므로 이번에는 인사말이 기본값입니다. }
    set: { one: { state: normal }, two: { state: active }, app: { note: { en: 3 pods serve Hello, ko: "파드 3개, 응답은 Hello" } } }
    arrows: [{ from: two, to: app, type: step, label: upgrade }]
  - caption: { en: A rollback to 1 copies that revision. Revision 2 stays in the history., ko: 1번으로 롤백하면 그 내용이 새 리비전에 복사됩니다. 2번도 이력에 남습니다. }
    set: { two: { state: normal }, three: { state: active }, app: { note: { en: 1 pod serves Welcome, ko: "파드 1개, 응답은 Welcome" } } }
    arrows: [{ from: three, to: app, type: step, label: rollback }]
