grid: |
  kubeadm  .  files
  runtime  .  kubelet
widths: [3, 1, 3]
boxes:
  kubeadm: { icon: terminal, name: kubeadm, note: { en: runs once, ko: 한 번 실행 } }
  files: { icon: folder, name: { en: Settings, ko: 설정 파일 }, note: /etc/kubernetes }
  kubelet: { icon: program, name: kubelet, note: { en: keeps running, ko: 계속 실행 } }
  runtime: { icon: container, name: containerd, note: { en: runs containers, ko: 컨테이너 실행 } }
  machine: { icon: machine, name: { en: Each machine, ko: 각 머신 }, has: [kubeadm, files, kubelet, runtime] }
arrows:
  - { from: kubeadm, to: files, label: { en: writes, ko: 작성 } }
  - { from: kubelet, to: files, type: uses, label: { en: reads, ko: 읽기 } }
  - { from: kubelet, to: runtime, label: { en: asks, ko: 요청 } }
