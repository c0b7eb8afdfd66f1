grid: |
  set  set  set
  a    b    c
boxes:
  set: { kind: DaemonSet, name: agent, note: DESIRED 2 }
  a: { kind: Pod, name: agent }
  b: { kind: Pod, name: agent }
  c: { kind: Pod, name: agent, state: hidden }
  one: { kind: Node, name: node-1, has: [a], title: bottom }
  two: { kind: Node, name: node-2, has: [b], title: bottom }
  new: { kind: Node, name: node-8, has: [c], title: bottom, state: hidden }
arrows:
  - { from: set, to: a, type: owns }
  - { from: set, to: b, type: owns }
  - { from: set, to: c, type: owns }
frames:
  - caption:
      en: "A cluster with two nodes has two agents."
      ko: "노드가 둘인 클러스터에는 에이전트도 둘입니다."
  - caption:
      en: "A node joins, and the controller creates a pod for it."
      ko: "노드가 추가되면 컨트롤러가 그 노드의 파드를 만듭니다."
    set: { set: { note: DESIRED 3 }, new: { state: normal }, c: { state: active } }
  - caption:
      en: "A node is removed. Its agent is no longer needed anywhere."
      ko: "노드가 제거되면 그 노드의 에이전트도 필요 없어집니다."
    set: { set: { note: DESIRED 2 }, two: { state: gone }, b: { state: gone }, c: { state: normal } }
