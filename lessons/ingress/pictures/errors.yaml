grid: |
  proxy  service  pod
boxes:
  proxy: { icon: program, name: nginx, note: { en: "no match", ko: "규칙 없음" }, state: error }
  service: { kind: Service, name: api }
  pod: { kind: Pod, name: api }
arrows:
  - { from: proxy, to: service }
  - { from: service, to: pod }
frames:
  - caption:
      en: "404 from the proxy: compare the URL with `host` and `path`."
      ko: "프록시가 보낸 404입니다. URL을 `host`, `path`와 비교하세요."
    arrows: [{ from: proxy, to: service, type: idle }, { from: service, to: pod, type: idle }]
  - caption:
      en: "503: the proxy has no backend for the request."
      ko: "503입니다. 프록시가 요청을 전달할 백엔드가 없습니다."
    set: { proxy: { state: ok, note: /api }, service: { state: error, note: { en: "no ready pod", ko: "준비된 파드 없음" } } }
    arrows: [{ from: service, to: pod, type: idle }]
  - caption:
      en: "502: the proxy has tried a pod, and got no valid response."
      ko: "502입니다. 파드에 요청을 보냈지만 올바른 응답을 받지 못했습니다."
    set: { service: { state: ok, note: { en: "1 pod", ko: "파드 1개" } }, pod: { state: error, note: { en: "refuses", ko: "연결 거부" } } }
    arrows: [{ from: service, to: pod, type: blocked }]
  - caption:
      en: "404 from the app: the request has arrived, with a path that the app does not know."
      ko: "앱이 보낸 404입니다. 요청은 도착했지만 앱이 모르는 경로입니다."
    set: { pod: { state: warning, note: "/api/items?" } }
