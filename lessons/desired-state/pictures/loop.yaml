grid: |
  .        spec     .
  observe  compare  act
  pods     pods     pods
boxes:
  spec: { kind: ReplicaSet, name: "replicas: 3" }
  observe: { icon: none, name: { en: Observe, ko: 상태 확인 }, state: active }
  compare: { icon: none, name: { en: Compare, ko: 비교 } }
  act: { icon: none, name: { en: Act, ko: 조치 } }
  pods: { icon: Pod, name: { en: "2 pods", ko: 파드 2개 }, note: { en: current state, ko: 현재 상태 }, state: warning }
arrows:
  - { from: pods, to: observe, type: step }
  - { from: observe, to: compare, type: step }
  - { from: spec, to: compare, type: uses }
  - { from: compare, to: act, type: step }
  - { from: act, to: pods, type: step }
frames:
  - caption:
      en: The controller counts its pods, and finds two.
      ko: 컨트롤러가 자기 파드를 세어 보니 2개입니다.
  - caption:
      en: The desired state is three, so one is missing.
      ko: 원하는 상태는 3개이므로 하나가 모자랍니다.
    set: { observe: { state: normal }, compare: { state: active } }
  - caption:
      en: It asks the API server to create one pod.
      ko: API 서버에 파드 하나를 만들어 달라고 요청합니다.
    set: { compare: { state: normal }, act: { state: active } }
  - caption:
      en: It counts again. There is nothing to do until the next change.
      ko: 다시 세어 봅니다. 다음 변화가 생길 때까지는 할 일이 없습니다.
    set: { act: { state: normal }, observe: { state: active }, pods: { name: { en: "3 pods", ko: 파드 3개 }, state: ok } }
