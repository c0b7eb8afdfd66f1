- id: target-port
  number: 28
  title: { en: Wrong target port, ko: 잘못된 대상 포트 }
  symptoms: { unavailable: badGateway }
  lesson: service-types
  reason: service-port or call-refused
  kind: Service
  where: type(object.spec.ports[0].targetPort) == int
  field: spec.ports.0.targetPort
  becomes: "{{next was}}"
  look: path
  hint:
    en: "The Service `{{name}}` has endpoints. Compare their port with the container's."
    ko: "서비스 `{{name}}`에는 엔드포인트가 있습니다. 그 포트를 컨테이너의 포트와 비교하세요."
  cause:
    en: "`targetPort` was {{wrong}}, but the program listens on {{was}}."
    ko: "`targetPort`는 {{wrong}}인데 프로그램은 {{was}}번 포트에서 리스닝합니다."

- id: target-port-name
  number: 29
  title: { en: Wrong name of a target port, ko: 잘못된 대상 포트 이름 }
  lesson: service-types
  reason: service-port-name
  kind: Service
  where: type(object.spec.ports[0].targetPort) == string
  field: spec.ports.0.targetPort
  becomes: main
  look: path
  hint:
    en: "The Service `{{name}}` names its `targetPort`. What is the container's port called?"
    ko: "서비스 `{{name}}`은(는) `targetPort`를 이름으로 적었습니다. 컨테이너 포트의 이름은 무엇인가요?"
  cause:
    en: "The Service looked for a port called `main`, and the container calls it `{{was}}`."
    ko: "서비스는 `main`이라는 포트를 찾는데 컨테이너의 포트 이름은 `{{was}}`입니다."

- id: service-port
  number: 30
  title: { en: Wrong Service port, ko: 잘못된 서비스 포트 }
  symptoms: { refused: hangs, badGateway: hangs }
  lesson: service-types
  reason: call-wrong-port
  apps: [shop, counter, report, board, bank]
  kind: Service
  field: spec.ports.0.port
  becomes: "{{next was}}"
  look: path
  hint:
    en: "Which port of `{{name}}` do clients use, and which one does `kubectl get services` show? A URL without a port means 80."
    ko: "클라이언트는 `{{name}}`의 몇 번 포트로 접속하고, `kubectl get services`에는 몇 번이 나오나요? 포트가 없는 URL은 80번입니다."
  cause:
    en: "The Service exposed port {{wrong}}, and its clients use {{was}}."
    ko: "서비스는 {{wrong}}번 포트를 열었는데 클라이언트는 {{was}}번을 씁니다."

- id: service-protocol
  number: 31
  title: { en: Wrong Service protocol, ko: 잘못된 서비스 프로토콜 }
  symptoms: { refused: hangs, badGateway: hangs }
  lesson: service-types
  reason: call-wrong-port
  apps: [shop, counter, report, board, bank]
  kind: Service
  field: spec.ports.0.protocol
  becomes: UDP
  look: path
  hint:
    en: "Read all of the column PORT(S) in `kubectl get service {{name}}`."
    ko: "`kubectl get service {{name}}`의 PORT(S) 열을 끝까지 읽어 보세요."
  cause:
    en: "The Service's port was for UDP, and its clients use TCP."
    ko: "서비스의 포트는 UDP용인데 클라이언트는 TCP를 씁니다."

- id: listens-locally
  number: 89
  title: { en: Server listens only on loopback, ko: 루프백에서만 리스닝하는 서버 }
  lesson: expose
  reason: listens-locally
  kind: Deployment
  field: container.args.0
  replace: "{ listen "
  with: "{ listen 127.0.0.1:"
  look: path
  hint:
    en: "The port is right, and inside the pod `{{name}}` responds. On which address does it listen?"
    ko: "포트는 맞고, 파드 안에서는 `{{name}}`이(가) 응답합니다. 어느 주소에서 리스닝하고 있나요?"
  cause:
    en: "`127.0.0.1` can be reached only from the same pod. Services and probes connect to the pod's own address, so listen on `0.0.0.0`."
    ko: "`127.0.0.1`에는 같은 파드에서만 접속할 수 있습니다. 서비스와 프로브는 파드의 IP 주소로 접속하므로 `0.0.0.0`에서 리스닝해야 합니다."
