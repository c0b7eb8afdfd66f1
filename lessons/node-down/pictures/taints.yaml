grid: |
  pod    pod
  plain  gpu
boxes:
  pod: { kind: Pod, name: { en: no toleration, ko: 톨러레이션 없음 } }
  plain: { kind: Node, name: node-2, note: { en: no taint, ko: 테인트 없음 } }
  gpu: { kind: Node, name: node-9 (GPU), note: "team=ml:NoSchedule" }
arrows:
  - { from: pod, to: plain, type: step, label: { en: possible, ko: 가능 } }
  - { from: pod, to: gpu, type: step, label: { en: possible, ko: 가능 } }
frames:
  - caption:
      en: "The taint keeps an ordinary pod off the GPU node."
      ko: "보통 파드는 테인트에 막혀 GPU 노드에 가지 못합니다."
    arrows: [{ from: pod, to: gpu, type: blocked, label: { en: not tolerated, ko: 테인트로 제외 } }]
  - caption:
      en: "With a toleration, the pod may land on either node."
      ko: "톨러레이션이 있으면 어느 노드에든 갈 수 있습니다."
    set: { pod: { name: { en: toleration, ko: 톨러레이션 } } }
  - caption:
      en: "With a `nodeSelector` as well, only the GPU node is left."
      ko: "`nodeSelector`까지 있으면 GPU 노드만 남습니다."
    set: { pod: { name: { en: toleration + nodeSelector, ko: 톨러레이션 + nodeSelector } }, gpu: { state: active } }
    arrows: [{ from: pod, to: plain, type: blocked, label: { en: not selected, ko: 셀렉터로 제외 } }]
