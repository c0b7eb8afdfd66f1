grid: |
  browser  door  nginx
  .        pods  backend
boxes:
  browser: { icon: user, name: { en: Browser, ko: 브라우저 } }
  door: { kind: Service, name: frontend, note: NodePort }
  nginx: { kind: Pod, name: nginx, note: { en: reverse proxy, ko: 리버스 프록시 } }
  backend: { kind: Service, name: backend, note: ClusterIP }
  pods: { kind: Pod, name: kubia × 3, note: { en: port 8080, ko: 8080번 포트 } }
  cluster: { icon: cloud, name: { en: Cluster, ko: 클러스터 }, has: [door, nginx, backend, pods] }
arrows:
  - { from: browser, to: door, type: idle }
  - { from: door, to: nginx, type: idle }
  - { from: nginx, to: backend, type: idle }
  - { from: backend, to: pods, type: idle }
frames:
  - caption: { en: "The browser connects to nginx, through the only Service that is open to the outside.", ko: 브라우저는 외부에 열린 하나뿐인 서비스를 거쳐 nginx에 연결합니다. }
    arrows: [{ from: browser, to: door }, { from: door, to: nginx }]
  - caption: { en: "nginx opens a second connection, to `backend`, and passes the response back.", ko: "nginx는 `backend`로 연결을 하나 더 열고, 받은 응답을 브라우저에 전합니다." }
    set: { nginx: { state: active } }
    arrows: [{ from: nginx, to: backend }, { from: backend, to: pods }]
