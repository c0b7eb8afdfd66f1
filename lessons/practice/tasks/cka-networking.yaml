- id: name-in-coredns
  number: 78
  lesson: pod-network
  step: own-name
  teaches: [hosts, fallthrough]
  minutes: 5
  ownLab: true
  values: { host: [ledger, archive, printer], last: { from: 10, to: 99 } }
  start: [&client { make: Pod client, run: sleep 86400 }]
  title: { en: Add a name to CoreDNS, ko: CoreDNS에 이름 추가하기 }
  text:
    en: "Configure CoreDNS so that `{{host}}.corp.example` resolves to `192.0.2.{{last}}` in all pods. The names of Services must still resolve. You can try it with `nslookup` in the pod `client`."
    ko: "모든 파드에서 `{{host}}.corp.example`의 주소가 `192.0.2.{{last}}`(으)로 조회되도록 CoreDNS를 설정하세요. 서비스 이름도 계속 조회되어야 합니다. `client` 파드에서 `nslookup`으로 확인할 수 있습니다."
  checks:
    - { id: name, exec: "nslookup {{host}}.corp.example | grep -wF 192.0.2.{{last}}", from: app=client, contains: "192.0.2.{{last}}", text: { en: The new name resolves, ko: 새 이름이 조회됩니다 } }
    - { id: services, after: name, exec: nslookup kubernetes.default.svc.cluster.local, from: app=client, contains: 10.96.0.1, text: { en: Services still resolve, ko: 서비스 이름도 조회됩니다 } }
  hints:
    - { en: "The Corefile is in the ConfigMap `coredns` of `kube-system`.", ko: "Corefile은 `kube-system`의 컨피그맵 `coredns`에 있습니다." }
    - { en: "Use the plugin `hosts`, in a server block of its own or with `fallthrough`.", ko: "`hosts` 플러그인을 별도의 서버 블록에 넣거나 `fallthrough`와 함께 쓰세요." }
  result:
    en: "Without `fallthrough`, `hosts` answers for all names of its block. A real CoreDNS needs up to two minutes to read the change."
    ko: "`fallthrough`가 없으면 `hosts`가 그 블록의 모든 이름에 응답합니다. 실제 CoreDNS는 변경을 읽는 데 2분까지 걸립니다."
  solution:
    - &corefile
      edit: configmap coredns -n kube-system
      in: data.Corefile
      replace: ".:53 {"
      with: ".:53 {\n    hosts {\n       192.0.2.{{last}} {{host}}.corp.example\n       fallthrough\n    }"
  otherSolution: [{ <<: *corefile, with: "corp.example:53 {\n  hosts {\n    192.0.2.{{last}} {{host}}.corp.example\n  }\n}\n.:53 {" }]
  shortCut: [{ <<: *corefile, with: ".:53 {\n  hosts {\n    192.0.2.{{last}} {{host}}.corp.example\n  }" }]

- id: gateway-and-route
  number: 79
  lesson: gateway-api
  step: route
  teaches: [parentRefs, hostnames, backendRefs]
  minutes: 6
  ownLab: true
  values: { name: [shop, docs, tickets], port: { from: 8610, to: 8690 } }
  start:
    - { apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: { name: edge }, spec: { controllerName: lab.drydock.dev/gateway } }
    - { make: "Deployment {{name}}" }
    - { make: "Service {{name}}" }
    - *client
  title: { en: Publish an app through a Gateway, ko: 게이트웨이로 앱 공개하기 }
  text:
    en: "Create a Gateway `public` of the class `edge`, with an HTTP listener on port {{port}}. An HTTPRoute `{{name}}` must send its requests for the host `{{name}}.example`, and no others, to port 80 of the Service `{{name}}`."
    ko: "클래스가 `edge`이고 {{port}}번 포트에 HTTP 리스너가 있는 게이트웨이 `public`을 만드세요. HTTPRoute `{{name}}`은(는) 호스트가 `{{name}}.example`인 요청만 서비스 `{{name}}`의 80번 포트로 보내야 합니다."
  checks:
    - id: gateway
      cel: object.spec.gatewayClassName == 'edge' && object.spec.listeners.exists(l, l.protocol == 'HTTP' && l.port == {{port}})
      of: gateways.gateway.networking.k8s.io/public
      text: { en: The Gateway has the listener, ko: 게이트웨이에 리스너가 있습니다 }
    - id: route
      cel: object.spec.?hostnames.orValue([]) == ['{{name}}.example'] || has(object.spec) && others[0].spec.listeners.all(l, l.hostname == '{{name}}.example')
      of: httproutes.gateway.networking.k8s.io/{{name}}
      with: gateways.gateway.networking.k8s.io/public
      text: { en: The route is only for this host, ko: 라우트가 이 호스트만 받습니다 }
    - id: answers
      after: route
      exec: "for path in / /index.html; do wget -qO- -T 2 --header 'Host: {{name}}.example' public-nginx:{{port}}$path || exit 1; done"
      from: app=client
      contains: Welcome to nginx
      text: { en: The app responds through the Gateway, ko: 앱이 게이트웨이를 거쳐 응답합니다 }
  hints:
    - { en: "See `kubectl explain gateway.spec` and `kubectl explain httproute.spec`.", ko: "`kubectl explain gateway.spec`과 `kubectl explain httproute.spec`을 보세요." }
    - { en: "The route needs `parentRefs`, `hostnames` and a rule with `backendRefs`.", ko: "라우트에는 `parentRefs`, `hostnames`, 그리고 `backendRefs`가 있는 규칙이 필요합니다." }
  result:
    en: The Gateway opens the port, and routes attach themselves to it. So different teams can own them.
    ko: 게이트웨이는 포트를 열고, 라우트가 거기에 연결됩니다. 그래서 서로 다른 팀이 나누어 관리할 수 있습니다.
  solution:
    - &gateway
      apply:
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata: { name: public }
        spec: { gatewayClassName: edge, listeners: [{ name: http, protocol: HTTP, port: "{{port}}" }] }
    - apply: &route
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: "{{name}}" }
        spec: { parentRefs: [{ name: public }], hostnames: ["{{name}}.example"], rules: &rules [{ backendRefs: [{ name: "{{name}}", port: 80 }] }] }
  shortCut: [*gateway, { apply: { <<: *route, spec: { parentRefs: [{ name: public }], rules: *rules } } }]
