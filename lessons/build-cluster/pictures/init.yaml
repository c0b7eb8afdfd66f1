grid: |
  kubeadm  files  kubelet
  plane    plane  plane
boxes:
  kubeadm: { icon: terminal, name: kubeadm, state: active }
  files: { icon: folder, name: { en: Files, ko: 파일 }, note: [pki/, "*.conf", manifests/] }
  kubelet: { icon: program, name: kubelet }
  plane:
    icon: Pod
    name: { en: Control plane, ko: 컨트롤 플레인 }
    note: { en: "etcd, API server, scheduler, controller manager", ko: "etcd, API 서버, 스케줄러, 컨트롤러 매니저" }
    state: hidden
frames:
  - caption: { en: "kubeadm writes files. No API server is needed for that.", ko: "kubeadm이 파일을 만듭니다. API 서버가 없어도 되는 일입니다." }
    arrows: [{ from: kubeadm, to: files }]
  - caption: { en: "The kubelet finds four manifests, and starts their pods.", ko: "kubelet이 매니페스트 네 개를 읽고 파드를 띄웁니다." }
    set: { kubeadm: { state: normal }, kubelet: { state: active }, plane: { state: ok } }
    arrows: [{ from: kubelet, to: files, type: uses }, { from: kubelet, to: plane, label: { en: starts, ko: 실행 } }]
  - caption: { en: "Now kubeadm can create objects through the API.", ko: "이제 kubeadm이 API로 오브젝트를 만들 수 있습니다." }
    set: { kubeadm: { state: active }, kubelet: { state: normal } }
    arrows: [{ from: kubeadm, to: plane, label: { en: objects, ko: 오브젝트 } }]
