grid: |
  you  .     board
  git  .     argo
widths: [3, 0.5, 3]
boxes:
  you: { icon: user, name: { en: You, ko: 개발자 } }
  git: { icon: folder, kind: { en: Git repository, ko: Git 리포지터리 }, name: k8s/board.yaml, note: { en: desired state, ko: 원하는 상태 } }
  argo: { icon: program, name: Argo CD, note: { en: compares the two, ko: 둘을 비교 }, state: active }
  board: { kind: Deployment, name: board, note: { en: current state, ko: 현재 상태 } }
  cluster: { icon: cloud, name: { en: Cluster, ko: 클러스터 }, has: [argo, board] }
arrows:
  - { from: you, to: git, type: step, label: { en: commit, ko: 커밋 } }
  - { from: argo, to: git, label: { en: reads, ko: 읽기 } }
  - { from: argo, to: board, type: step, label: { en: sync, ko: 동기화 } }
