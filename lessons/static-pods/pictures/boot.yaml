grid: |
  systemd  kubelet  folder     folder
  etcd     api      scheduler  manager
boxes:
  systemd: { icon: program, name: systemd }
  kubelet: { icon: program, name: kubelet, state: active }
  folder: { icon: folder, name: /etc/kubernetes/manifests, note: { en: four files, ko: 파일 네 개 } }
  etcd: { kind: Pod, name: etcd, state: hidden }
  api: { kind: Pod, name: { en: API server, ko: API 서버 }, state: hidden }
  scheduler: { kind: Pod, name: { en: Scheduler, ko: 스케줄러 }, state: hidden }
  manager: { kind: Pod, name: { en: Controller manager, ko: 컨트롤러 매니저 }, state: hidden }
  plane: { name: { en: No control plane yet, ko: 아직 컨트롤 플레인 없음 }, has: [etcd, api, scheduler, manager], title: bottom }
arrows:
  - { from: systemd, to: kubelet, type: step }
  - { from: kubelet, to: folder, type: uses }
frames:
  - caption: { en: The machine boots. The kubelet reaches no API server but can read its directory., ko: 머신이 부팅됩니다. API 서버는 없지만 kubelet이 디렉터리는 읽을 수 있습니다. }
  - caption: { en: It starts one pod for each file., ko: 파일마다 파드를 하나씩 시작합니다. }
    set:
      plane: { name: { en: Static pods, ko: 스태틱 파드 } }
      etcd: { state: ok }
      api: { state: ok }
      scheduler: { state: ok }
      manager: { state: ok }
    arrows: [{ from: kubelet, to: plane, type: owns, label: { en: starts, ko: 시작 } }]
  - caption: { en: Now it connects to the API server that it has just started., ko: 이제 방금 자기가 띄운 API 서버에 연결합니다. }
    arrows: [{ from: kubelet, to: api, label: { en: gets ordinary pods, ko: 일반 파드 조회 } }]
