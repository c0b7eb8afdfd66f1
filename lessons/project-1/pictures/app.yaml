grid: |
  visitor  service  service
  .        a        b
  .        web      web
boxes:
  visitor: { icon: user, name: { en: "User", ko: "사용자" } }
  service: { kind: Service, name: web }
  a: { kind: Pod, note: { en: "front end", ko: "프런트엔드" } }
  b: { kind: Pod, note: { en: "front end", ko: "프런트엔드" } }
  web: { kind: Deployment, name: web }
arrows:
  - { from: visitor, to: service }
  - { from: service, to: a }
  - { from: service, to: b }
  - { from: web, to: a, type: owns }
  - { from: web, to: b, type: owns }
