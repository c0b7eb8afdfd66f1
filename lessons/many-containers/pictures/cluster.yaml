grid: |
  plane  plane  plane
  a      b      c
  n1     d      n3
boxes:
  plane: { icon: program, name: { en: Control plane, ko: 컨트롤 플레인 }, note: { en: "desired 3, running 3", ko: "선언 3개, 실제 3개" } }
  a: { icon: Pod, name: web-a }
  b: { icon: Pod, name: web-b }
  c: { icon: Pod, name: web-c }
  d: { icon: Pod, name: web-d, state: hidden }
  n1: { icon: Node, name: node-1, has: [a], title: bottom }
  n2: { icon: Node, name: node-2, has: [b, d], title: bottom }
  n3: { icon: Node, name: node-3, has: [c], title: bottom }
frames:
  - caption: { en: You declare three replicas. Kubernetes chooses the nodes., ko: 레플리카 세 개를 선언하면 노드는 쿠버네티스가 고릅니다. }
    arrows: [{ from: plane, to: n1, type: step }, { from: plane, to: n2, type: step }, { from: plane, to: n3, type: step }]
  - caption: { en: "A node fails, and one replica is missing.", ko: 노드 하나가 꺼져서 한 개가 모자랍니다. }
    set: { n3: { state: error }, c: { state: gone }, plane: { note: { en: "desired 3, running 2", ko: "선언 3개, 실제 2개" }, state: warning } }
  - caption: { en: "After a few minutes, a new pod starts on a healthy node.", ko: 몇 분 뒤 정상인 노드에서 새 파드가 시작됩니다. }
    set: { d: { state: ok }, plane: { note: { en: "desired 3, running 3", ko: "선언 3개, 실제 3개" }, state: normal } }
    arrows: [{ from: plane, to: n2, type: step, label: { en: one more, ko: 하나 더 } }]
