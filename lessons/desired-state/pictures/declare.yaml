grid: |
  spec    spec   spec
  two     three  four
  create  rest   remove
boxes:
  spec: { kind: ReplicaSet, name: "replicas: 3", note: { en: desired state, ko: 원하는 상태 } }
  two: { icon: Pod, name: { en: "2 pods now", ko: 지금 2개 }, state: warning }
  three: { icon: Pod, name: { en: "3 pods now", ko: 지금 3개 }, state: ok }
  four: { icon: Pod, name: { en: "4 pods now", ko: 지금 4개 }, state: warning }
  create: { icon: none, name: { en: Create one, ko: 하나 생성 } }
  rest: { icon: none, name: { en: Do nothing, ko: 그대로 둠 } }
  remove: { icon: none, name: { en: Delete one, ko: 하나 삭제 } }
arrows:
  - { from: spec, to: two, type: line }
  - { from: spec, to: three, type: line }
  - { from: spec, to: four, type: line }
  - { from: two, to: create, type: step }
  - { from: three, to: rest, type: step }
  - { from: four, to: remove, type: step }
