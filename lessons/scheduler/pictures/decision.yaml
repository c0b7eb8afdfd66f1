grid: |
  pod  pod  pod
  a    b    c
boxes:
  pod: { kind: Pod, name: { en: requests 1 CPU, ko: CPU 1개 요청 }, note: { en: no node yet, ko: 아직 노드 없음 } }
  a: { kind: Node, name: node-a, note: { en: 0.5 CPUs free, ko: CPU 0.5개 남음 }, meter: 0.88, state: error }
  b: { kind: Node, name: node-b, note: { en: 2 CPUs free, ko: CPU 2개 남음 }, meter: 0.5 }
  c: { kind: Node, name: node-c, note: { en: 3 CPUs free, ko: CPU 3개 남음 }, meter: 0.25 }
frames:
  - caption:
      en: "Filtering leaves the two nodes with enough capacity."
      ko: "필터링을 거치면 여유가 있는 노드 둘이 남습니다."
    arrows:
      - { from: pod, to: a, type: blocked, label: { en: too full, ko: 탈락 } }
      - { from: pod, to: b, type: step, label: { en: fits, ko: 통과 } }
      - { from: pod, to: c, type: step, label: { en: fits, ko: 통과 } }
  - caption:
      en: "Scoring favours the emptier one."
      ko: "스코어링에서는 더 비어 있는 노드가 유리합니다."
    set: { a: { state: gone }, c: { state: active } }
    arrows:
      - { from: pod, to: b, type: step, label: { en: 25 points, ko: 25점 } }
      - { from: pod, to: c, type: step, label: { en: 50 points, ko: 50점 } }
  - caption:
      en: "After binding, the kubelet of `node-c` starts the containers."
      ko: "바인딩이 끝나면 `node-c`의 kubelet이 컨테이너를 시작합니다."
    set: { pod: { note: "nodeName: node-c", state: ok }, c: { note: { en: 2 CPUs free, ko: CPU 2개 남음 }, meter: 0.5 } }
    arrows: [{ from: pod, to: c, type: step, label: { en: bound, ko: 바인딩 } }]
