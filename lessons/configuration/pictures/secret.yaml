grid: |
  user  user
  map   secret
  pod   pod
boxes:
  user: { icon: user, name: { en: "Developer with view access", ko: "조회 권한만 있는 개발자" } }
  map: { kind: ConfigMap, name: settings }
  secret: { kind: Secret, name: aws }
  pod: { kind: Pod, note: { en: "gets both as plain text", ko: "둘 다 원래 값으로 받음" } }
arrows:
  - { from: user, to: map, label: { en: "may read", ko: "읽기 허용" } }
  - { from: user, to: secret, type: blocked, label: { en: "denied", ko: "거부" } }
  - { from: map, to: pod, type: step }
  - { from: secret, to: pod, type: step }
