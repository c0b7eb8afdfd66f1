grid: |
  curl     pod
  kubectl  api
boxes:
  curl: { icon: terminal, name: curl, note: { en: "pod IP:8080", ko: "파드 IP:8080" } }
  kubectl: { icon: terminal, name: port-forward, note: { en: a local port, ko: "내 컴퓨터의 포트" }, state: hidden }
  pod: { kind: Pod, name: kubia, note: { en: "pod IP:8080", ko: "파드 IP:8080" } }
  api: { icon: program, name: { en: API server, ko: API 서버 } }
  mine: { icon: machine, name: { en: Your computer, ko: 내 컴퓨터 }, has: [curl, kubectl] }
  cluster: { icon: cloud, name: { en: Cluster, ko: 클러스터 }, has: [pod, api] }
frames:
  - caption:
      en: Your computer has no route to the pod's address.
      ko: 내 컴퓨터에는 파드의 IP로 가는 경로가 없습니다.
    arrows: [{ from: curl, to: pod, type: blocked }]
  - caption:
      en: Now curl connects to your own computer, and kubectl forwards the request into the cluster.
      ko: 이제 curl은 내 컴퓨터에 접속하고, kubectl이 그 요청을 클러스터 안으로 전달합니다.
    set: { kubectl: { state: active }, curl: { note: localhost } }
    arrows: [{ from: curl, to: kubectl }, { from: kubectl, to: api }, { from: api, to: pod }]
