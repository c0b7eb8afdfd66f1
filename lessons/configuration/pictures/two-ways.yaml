grid: |
  map       map
  variable  file
boxes:
  map: { kind: ConfigMap, name: settings, note: "color: blue" }
  variable: { icon: terminal, name: COLOR, note: blue }
  file: { icon: file, name: /settings/color, note: blue }
  app: { icon: container, name: { en: "Container shop", ko: "컨테이너 shop" }, has: [variable, file], title: bottom }
arrows:
  - { from: map, to: variable, type: step, label: { en: "as a variable", ko: "환경 변수로" } }
  - { from: map, to: file, type: step, label: { en: "as a file", ko: "파일로" } }
