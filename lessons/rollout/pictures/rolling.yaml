grid: |
  .    app  app  app  app  .
  old  old  old  new  new  new
  a    b    c    d    e    f
boxes:
  app: { kind: Deployment, name: kubia, note: "image: luksa/kubia:v2" }
  old: { kind: ReplicaSet, name: v1, note: "replicas: 3" }
  new: { kind: ReplicaSet, name: v2, note: "replicas: 1" }
  a: { icon: Pod, name: v1 }
  b: { icon: Pod, name: v1 }
  c: { icon: Pod, name: v1 }
  d: { icon: Pod, name: v2, state: active }
  e: { icon: Pod, name: v2, state: hidden }
  f: { icon: Pod, name: v2, state: hidden }
arrows:
  - { from: app, to: old, type: owns }
  - { from: app, to: new, type: owns }
  - { from: old, to: a, type: owns }
  - { from: old, to: b, type: owns }
  - { from: old, to: c, type: owns }
  - { from: new, to: d, type: owns }
  - { from: new, to: e, type: owns }
  - { from: new, to: f, type: owns }
frames:
  - caption:
      en: "The template has changed. A new ReplicaSet starts a fourth pod."
      ko: "템플릿이 바뀌자 새 레플리카셋이 네 번째 파드를 띄웁니다."
  - caption:
      en: "The new pod is ready. An old one is deleted, and the next new one starts."
      ko: "새 파드가 준비되면 이전 파드 하나를 지우고 다음 파드를 띄웁니다."
    set: { old: { note: "replicas: 2" }, new: { note: "replicas: 2" }, c: { state: gone }, d: { state: normal }, e: { state: active } }
  - caption:
      en: "The same again. Both versions are serving requests."
      ko: "같은 과정을 반복합니다. 지금은 두 버전이 함께 응답합니다."
    set: { old: { note: "replicas: 1" }, new: { note: "replicas: 3" }, b: { state: gone }, e: { state: normal }, f: { state: active } }
  - caption:
      en: "The rollout is complete. The old ReplicaSet stays, without pods."
      ko: "롤아웃이 끝났습니다. 이전 레플리카셋은 파드 없이 남습니다."
    set: { old: { note: "replicas: 0" }, a: { state: gone }, f: { state: normal } }
