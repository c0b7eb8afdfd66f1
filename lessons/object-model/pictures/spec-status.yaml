grid: |
  you  spec    controller
  you  status  controller
  .    .       pods
boxes:
  you: { icon: user, name: { en: You, ko: 사용자 } }
  spec: { icon: none, name: spec, note: "replicas: 4", state: active }
  status: { icon: none, name: status, note: "replicas: 2" }
  controller: { icon: program, name: { en: Controller, ko: 컨트롤러 } }
  pods: { icon: Pod, name: { en: "2 pods", ko: 파드 2개 } }
  object: { icon: object, name: kubia, has: [spec, status] }
frames:
  - caption:
      en: Your edit changes the spec, but not the status.
      ko: 수정한 내용은 명세에만 반영되고 상태는 바뀌지 않습니다.
    arrows: [{ from: you, to: spec }, { from: you, to: status, type: blocked }]
  - caption:
      en: The controller reads the spec, and has two more pods created.
      ko: 컨트롤러가 명세를 읽고 파드를 2개 더 늘립니다.
    set: { pods: { name: { en: "4 pods", ko: 파드 4개 } } }
    arrows: [{ from: spec, to: controller, type: uses }, { from: controller, to: pods, type: step }]
  - caption:
      en: It reports the new count. Now spec and status agree.
      ko: 컨트롤러가 센 수를 보고합니다. 이제 명세와 상태가 같습니다.
    set: { spec: { state: normal }, status: { note: "replicas: 4", state: ok } }
    arrows: [{ from: controller, to: status }, { from: status, to: you, type: uses }]
