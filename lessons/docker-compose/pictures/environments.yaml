grid: |
  dev   laptop
  base  .
  prod  server
boxes:
  dev: { icon: file, name: compose.override.yaml }
  base: { icon: file, name: compose.yaml, state: active }
  prod: { icon: file, name: prod.yaml }
  laptop: { icon: machine, name: { en: Your computer, ko: 내 컴퓨터 }, note: { en: code mounted, ko: 코드 마운트 } }
  server: { icon: machine, name: { en: Server, ko: 서버 }, note: { en: with limits, ko: 제한 적용 } }
arrows:
  - { from: base, to: dev, type: step, label: { en: merged with, ko: 합치기 } }
  - { from: base, to: prod, type: step, label: { en: merged with, ko: 합치기 } }
  - { from: dev, to: laptop, type: step }
  - { from: prod, to: server, type: step }
