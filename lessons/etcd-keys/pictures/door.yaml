grid: |
  kubectl  api      etcd
  .        kubelet  .
  visitor  pod      .
boxes:
  kubectl: { icon: terminal, name: kubectl }
  api: { icon: shield, name: { en: API server, ko: API 서버 } }
  etcd: { icon: disk, name: etcd, state: ok }
  kubelet: { icon: program, name: kubelet }
  pod: { kind: Pod, name: kubia, state: ok }
  visitor: { icon: user, name: { en: User, ko: 사용자 } }
arrows:
  - { from: kubectl, to: api }
  - { from: api, to: etcd, both: true }
  - { from: api, to: kubelet, type: step, label: { en: changes, ko: 변경 전달 } }
  - { from: kubelet, to: pod, type: step, label: { en: runs, ko: 실행 } }
  - { from: visitor, to: pod }
frames:
  - caption: { en: A change reaches the kubelet only after etcd has stored it., ko: 변경은 etcd에 저장된 뒤에야 kubelet에 전달됩니다. }
  - caption: { en: "Without etcd, changes fail. The pod keeps serving its users.", ko: etcd가 없으면 변경은 실패합니다. 파드는 사용자에게 계속 응답합니다. }
    set: { etcd: { state: error }, api: { state: warning }, kubectl: { state: error } }
    arrows: [{ from: api, to: etcd, type: blocked }, { from: api, to: kubelet, type: idle }]
