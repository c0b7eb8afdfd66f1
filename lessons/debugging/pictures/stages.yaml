grid: |
  node    start   run  reach
  events  events  log  call
boxes:
  node: { icon: Node, name: { en: "Node", ko: "배치" } }
  start: { icon: image, name: { en: "Setup", ko: "구성" } }
  run: { icon: container, name: { en: "Run", ko: "실행" } }
  reach: { icon: Service, name: { en: "Reach", ko: "연결" } }
  events: { icon: none, name: { en: "Events", ko: "이벤트" }, note: kubectl describe }
  log: { icon: none, name: { en: "Log", ko: "로그" }, note: kubectl logs }
  call: { icon: none, name: { en: "Request", ko: "직접 요청" }, note: kubectl exec }
arrows:
  - { from: node, to: start, type: step }
  - { from: start, to: run, type: step }
  - { from: run, to: reach, type: step }
frames:
  - caption:
      en: "No node fits. The scheduler says why in an event."
      ko: "맞는 노드가 없으면 스케줄러가 이유를 이벤트로 남깁니다."
    set: { node: { state: error }, events: { state: active } }
    arrows: [{ from: node, to: events, type: uses }]
  - caption:
      en: "An image or a setting is missing. The kubelet says so in an event."
      ko: "이미지나 설정이 없으면 kubelet이 이벤트를 남깁니다."
    set: { node: { state: ok }, start: { state: error } }
    arrows: [{ from: start, to: events, type: uses }]
  - caption:
      en: "The program has started and failed. Now there is a log to read."
      ko: "프로그램이 시작한 뒤에 죽었다면 읽을 로그가 있습니다."
    set: { start: { state: ok }, run: { state: error }, events: { state: normal }, log: { state: active } }
    arrows: [{ from: run, to: log, type: uses }]
  - caption:
      en: "It runs, but requests don't arrive. No event reports that, so you have to test it."
      ko: "실행 중인데 요청이 도착하지 않는 문제는 이벤트에 남지 않으므로 직접 요청을 보내 봅니다."
    set: { run: { state: ok }, reach: { state: error }, log: { state: normal }, call: { state: active } }
    arrows: [{ from: reach, to: call, type: uses }]
