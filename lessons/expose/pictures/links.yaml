grid: |
  call   name
  label  selector
  app    target
boxes:
  call: { icon: terminal, name: curl, note: "kubia-http:8080" }
  name: { icon: none, name: name, note: kubia-http }
  selector: { icon: none, name: selector, note: app=kubia }
  target: { icon: none, name: targetPort, note: "8080" }
  label: { icon: none, name: labels, note: app=kubia }
  app: { icon: container, name: { en: App, ko: 앱 }, note: { en: listens on 8080, ko: "8080에서 리스닝" } }
  service: { kind: Service, has: [name, selector, target], title: bottom }
  pod: { kind: Pod, has: [label, app], title: bottom }
arrows:
  - { from: call, to: name, label: "1" }
  - { from: selector, to: label, type: uses, label: "2" }
  - { from: target, to: app, label: "3" }
