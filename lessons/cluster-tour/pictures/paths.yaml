grid: |
  scheduler  etcd     controllers
  kubectl    api      kubelet
  visitor    service  pod
boxes:
  scheduler: { icon: program, name: { en: Scheduler, ko: 스케줄러 } }
  etcd: { icon: disk, name: etcd }
  controllers: { icon: program, name: { en: Controllers, ko: 컨트롤러 } }
  kubectl: { icon: terminal, name: kubectl }
  api: { icon: program, name: { en: API server, ko: API 서버 }, state: active }
  kubelet: { icon: program, name: kubelet }
  visitor: { icon: user, name: { en: User, ko: 사용자 } }
  service: { kind: Service, name: kubia }
  pod: { kind: Pod, name: kubia-x7k2p }
arrows:
  - { from: visitor, to: service }
  - { from: service, to: pod }
  - { from: kubelet, to: pod, type: step }
frames:
  - caption:
      en: All management requests go to the API server. App traffic takes the separate path below.
      ko: 관리 요청은 모두 API 서버로 모입니다. 앱 트래픽은 아래쪽의 별도 경로로 흐릅니다.
    arrows:
      - { from: kubectl, to: api, type: step }
      - { from: kubelet, to: api, type: step }
      - { from: scheduler, to: api, type: step }
      - { from: controllers, to: api, type: step }
      - { from: api, to: etcd, type: uses }
  - caption:
      en: The API server has stopped. Nothing can be changed, but the app keeps responding.
      ko: API 서버가 멈췄습니다. 아무것도 변경할 수 없지만 앱은 계속 응답합니다.
    set: { api: { state: error }, pod: { state: ok } }
    arrows: [{ from: kubectl, to: api, type: blocked }, { from: kubelet, to: api, type: blocked }]
