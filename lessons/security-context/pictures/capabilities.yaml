grid: |
  app    app  app
  chown  net  time
boxes:
  app: { icon: container, name: { en: A root process, ko: 루트 프로세스 }, note: { en: default settings, ko: 기본 설정 } }
  chown: { icon: file, name: CHOWN, note: { en: files' owners, ko: 파일 소유자 변경 } }
  net: { icon: network, name: NET_ADMIN, note: { en: network settings, ko: 네트워크 설정 } }
  time: { icon: clock, name: SYS_TIME, note: { en: the node's clock, ko: 노드의 시계 변경 } }
  kernel: { icon: Node, name: { en: The node's kernel, ko: 노드의 커널 }, has: [chown, net, time], title: bottom }
arrows:
  - { from: app, to: chown, type: blocked }
  - { from: app, to: net, type: blocked }
  - { from: app, to: time, type: blocked }
frames:
  - caption: { en: "By default, root in a container has only some capabilities.", ko: 기본 설정에서 컨테이너의 루트는 일부 캐퍼빌리티만 가집니다. }
    arrows: [{ from: app, to: chown }]
  - caption: { en: "With all of them dropped, the kernel denies even root.", ko: 모두 빼면 루트의 요청이라도 커널이 거부합니다. }
    set: { app: { note: "drop: [ALL]", state: ok } }
  - caption: { en: A network tool gets back the one that it needs., ko: 네트워크 도구에는 필요한 하나만 더해 줍니다. }
    set: { app: { note: "drop: [ALL], add: [NET_ADMIN]" } }
    arrows: [{ from: app, to: net }]
  - caption: { en: A privileged container has them all., ko: 특권 컨테이너는 전부 가집니다. }
    set: { app: { note: "privileged: true", state: warning } }
    arrows: [{ from: app, to: chown }, { from: app, to: net }, { from: app, to: time }]
