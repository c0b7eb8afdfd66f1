grid: |
  map       map
  variable  file
boxes:
  map: { kind: ConfigMap, name: settings, note: "color: blue → red" }
  variable: { icon: terminal, name: COLOR, note: blue, state: warning }
  file: { icon: file, name: /settings/color, note: red, state: ok }
  app: { icon: container, name: { en: "Running container", ko: "실행 중인 컨테이너" }, has: [variable, file], title: bottom }
arrows:
  - { from: map, to: file, type: step, label: { en: "kept up to date", ko: "계속 갱신" } }
frames:
  - caption:
      en: "The change reaches the file. The variable keeps its old copy."
      ko: "변경은 파일에만 전해지고, 환경 변수에는 예전 값이 남습니다."
  - caption:
      en: "A new container gets a new copy."
      ko: "새 컨테이너는 새 값을 복사해 받습니다."
    set: { variable: { note: red, state: ok }, app: { name: { en: "New container", ko: "새 컨테이너" } } }
    arrows: [{ from: map, to: variable, type: step, label: { en: "copied at the start", ko: "시작할 때 복사" } }]
