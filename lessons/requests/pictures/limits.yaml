grid: |
  app   app
  cpu   memory
  slow  killed
boxes:
  app: { icon: container, name: { en: A container wants more, ko: 더 쓰려는 컨테이너 } }
  cpu: { icon: gauge, name: { en: CPU limit, ko: CPU 제한 }, meter: 1 }
  memory: { icon: gauge, name: { en: Memory limit, ko: 메모리 제한 }, meter: 1 }
  slow: { icon: container, name: { en: "Running, but slow", ko: 느리지만 실행 중 }, note: RESTARTS 0, state: warning }
  killed: { icon: container, name: OOMKilled, note: RESTARTS 1, state: error }
arrows:
  - { from: app, to: cpu, type: uses }
  - { from: app, to: memory, type: uses }
  - { from: cpu, to: slow, type: step, label: { en: has to wait, ko: 대기 } }
  - { from: memory, to: killed, type: step, label: { en: is killed, ko: 강제 종료 } }
