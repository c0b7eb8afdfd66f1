grid: |
  app  helper  web
  .    volume  volume
boxes:
  app: { icon: container, name: client, note: { en: the only container, ko: 하나뿐인 컨테이너 } }
  helper: { icon: container, name: helper, note: { en: sidecar, ko: 사이드카 } }
  web: { icon: container, name: web, note: { en: main program, ko: 주 프로그램 } }
  volume: { icon: folder, name: { en: Volume shared, ko: 볼륨 shared } }
  usual: { kind: Pod, name: client, note: { en: one IP, ko: IP 하나 }, has: [app] }
  two: { kind: Pod, name: two, note: { en: one IP, ko: IP 하나 }, has: [helper, web, volume] }
arrows:
  - { from: helper, to: web, label: localhost }
  - { from: helper, to: volume, type: uses, label: { en: writes, ko: 쓰기 } }
  - { from: web, to: volume, type: uses, label: { en: reads, ko: 읽기 } }
