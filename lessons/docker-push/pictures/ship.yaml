grid: |
  hub   hub
  mine  node
boxes:
  hub: { icon: cloud, name: { en: Registry, ko: 레지스트리 }, note: { en: no such image, ko: 이미지 없음 } }
  mine: { icon: machine, name: { en: Your computer, ko: 내 컴퓨터 }, note: { en: has the image, ko: 이미지 있음 } }
  node: { icon: Node, name: { en: Node, ko: 노드 }, note: ErrImagePull, state: error }
frames:
  - caption: { en: "Build: the image is only on your computer, so the node's pull fails.", ko: "빌드(build): 이미지가 내 컴퓨터에만 있어서 노드는 받지 못합니다." }
    arrows: [{ from: hub, to: node, type: blocked, label: pull }]
  - caption: { en: "Ship: a push uploads the image's layers.", ko: "전달(ship): 푸시하면 이미지의 레이어가 올라갑니다." }
    set: { hub: { note: { en: has the image, ko: 이미지 있음 } } }
    arrows: [{ from: mine, to: hub, label: push }]
  - caption: { en: "Run: the node pulls the image, even if your computer is off.", ko: "실행(run): 내 컴퓨터가 꺼져 있어도 노드는 이미지를 받아 실행합니다." }
    set: { node: { note: Running, state: ok } }
    arrows: [{ from: hub, to: node, label: pull }]
