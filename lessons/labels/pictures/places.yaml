grid: |
  own      template  selector
  service  pod       pod
boxes:
  own: { icon: none, name: metadata, note: app=kubia }
  template: { icon: none, name: template, note: [app=kubia, env=dev] }
  selector: { icon: none, name: selector, note: app=kubia }
  deployment: { kind: Deployment, name: kubia, has: [own, template, selector] }
  pod: { kind: Pod, name: labels, note: "app=kubia, env=dev" }
  service: { kind: Service, name: selector, note: app=kubia }
arrows:
  - { from: template, to: pod, type: step, label: { en: labels, ko: 붙임 } }
  - { from: selector, to: pod, type: uses, label: { en: finds, ko: 찾음 } }
  - { from: service, to: pod, type: uses, label: { en: finds, ko: 찾음 } }
