grid: |
  main  main       .
  conf  conf       settings
widths: [1, 1, 1.3]
boxes:
  main: { icon: file, name: /etc/nginx/nginx.conf, note: { en: "from the image: events, http", ko: "이미지에 든 파일: events, http" } }
  conf: { icon: file, name: /etc/nginx/conf.d/default.conf, note: { en: "yours: server", ko: "추가한 파일: server" }, state: active }
  nginx: { icon: container, name: nginx, has: [main, conf] }
  settings: { kind: ConfigMap, name: frontend }
arrows:
  - { from: main, to: conf, type: uses, label: { en: includes, ko: 불러오기 } }
  - { from: settings, to: conf, type: step, label: { en: mounted, ko: 마운트 } }
