grid: |
  .     top
  file  layer
  hub   base
boxes:
  top: { icon: container, name: { en: Container, ko: 컨테이너 }, note: { en: writable layer, ko: 쓰기 레이어 } }
  file: { icon: folder, name: { en: Your folder, ko: 작업 폴더 }, note: app.js }
  hub: { icon: cloud, name: "node:alpine" }
  layer: { icon: file, name: { en: Your layer, ko: 앱 레이어 }, note: /app.js, state: active }
  base: { icon: file, name: { en: Base layers, ko: 베이스 레이어 }, note: Linux + Node.js }
  image: { icon: image, name: { en: Image kubia, ko: 이미지 kubia }, has: [layer, base], title: bottom }
arrows:
  - { from: hub, to: base, type: step, label: FROM }
  - { from: file, to: layer, type: step, label: COPY }
  - { from: image, to: top, type: step, label: docker run }
