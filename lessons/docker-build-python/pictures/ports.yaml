grid: |
  curl  curl
  p     q
  a     b
boxes:
  curl: { icon: terminal, name: curl }
  p: { icon: network, name: "localhost:{{port}}" }
  q: { icon: network, name: "localhost:9000" }
  a: { icon: container, name: hello-container, note: { en: port 8080, ko: 8080번 포트 } }
  b: { icon: container, name: { en: Another container, ko: 다른 컨테이너 }, note: { en: port 8080, ko: 8080번 포트 } }
  host: { icon: machine, name: { en: Your computer, ko: 내 컴퓨터 }, has: [curl, p, q, a, b] }
arrows:
  - { from: curl, to: p }
  - { from: curl, to: q }
  - { from: p, to: a, label: "-p {{port}}:8080" }
  - { from: q, to: b, label: "-p 9000:8080" }
