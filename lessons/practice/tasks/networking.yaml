- id: expose-port
  number: 47
  lesson: expose
  step: create
  teaches: [kubectl expose deployment, --target-port]
  minutes: 2
  values: { name: &names [web, front, pages, gallery], service: [shop, entry, site], port: &ports [8080, 8000, 3000, 9090] }
  start:
    - &web { make: "Deployment {{name}}", spec.replicas: 2, container.ports: [{ name: http, containerPort: 80 }] }
    - &client { make: Pod client, container.image: curlimages/curl, container.command: [sleep, infinity] }
  title: { en: A Service for a Deployment, ko: 디플로이먼트를 서비스로 노출하기 }
  text:
    en: "The pods of the Deployment `{{name}}` listen on port 80. Create a Service, so that the pod `client` reaches both at `http://{{service}}:{{port}}`."
    ko: "디플로이먼트 `{{name}}`의 파드는 80번 포트에서 리스닝합니다. 파드 `client`가 `http://{{service}}:{{port}}` 주소로 두 파드에 접속할 수 있게 서비스를 만드세요."
  checks:
    - &both { id: endpoints, endpoints: "{{service}}", ready: 2, port: "{{port}}", text: { en: The Service routes to both pods, ko: 서비스가 두 파드에 연결됩니다 } }
    - &answers { id: answers, exec: "curl -s -m 2 http://{{service}}:{{port}}", from: app=client, contains: nginx, text: { en: "`client` gets the page", ko: "`client`가 페이지를 받습니다" } }
  hints:
    - { en: "`kubectl expose` takes the selector from the Deployment.", ko: "`kubectl expose`는 디플로이먼트의 셀렉터를 그대로 가져옵니다." }
    - { en: "It needs `--name`, `--port` and `--target-port`.", ko: "`--name`, `--port`, `--target-port`가 필요합니다." }
  result:
    en: "`port` is the Service's, and `targetPort` the pod's."
    ko: "`port`는 서비스의 포트, `targetPort`는 파드의 포트입니다."
  solution: ["kubectl expose deployment {{name}} --name={{service}} --port={{port}} --target-port=80"]
  otherSolution:
    - { apply: { make: "Service {{service}}", spec.selector.app: "{{name}}", spec.ports: [{ port: "{{port}}", targetPort: http }] } }
  shortCut: ["kubectl expose deployment {{name}} --name={{service}} --port={{port}}"]

- id: node-port
  number: 48
  lesson: service-types
  step: which-type
  teaches: [NodePort]
  minutes: 2
  values: { name: *names, port: *ports }
  start: [*web, { make: "Service {{name}}", spec.ports: [{ port: "{{port}}", targetPort: 80 }] }]
  title: { en: A port on each node, ko: 노드마다 여는 포트 }
  text:
    en: "Change the Service `{{name}}`, so that it can also be reached at a port of each node, without a load balancer. Write down the port that it gets."
    ko: "로드 밸런서 없이 각 노드의 포트로도 접속할 수 있게 서비스 `{{name}}`을(를) 바꾸세요. 그리고 배정된 포트를 적으세요."
  checks:
    - { id: type, cel: "object.spec.type == 'NodePort'", of: "services/{{name}}", text: { en: The Service has the right type, ko: 서비스의 타입이 맞습니다 } }
    - { id: answer, after: type, answer: "services/{{name}}", path: spec.ports.0.nodePort, text: { en: The port on the nodes, ko: 노드에 열린 포트 } }
  keeps:
    - { <<: *both, after: type, endpoints: "{{name}}", text: { en: "Both pods still have to respond on the Service's port {{port}}.", ko: "서비스의 {{port}}번 포트에서 두 파드가 계속 응답해야 합니다." } }
  hints:
    - { en: "Read `kubectl explain service.spec.type`.", ko: "`kubectl explain service.spec.type`을 읽어 보세요." }
    - { en: "With the type `NodePort`, `kubectl get service` shows the port after the colon.", ko: "`NodePort` 타입이면 `kubectl get service`에서 콜론 뒤에 그 포트가 나옵니다." }
  result:
    en: The cluster chooses a free port from 30000 to 32767. The address inside the cluster stays.
    ko: 클러스터가 30000~32767에서 빈 포트를 고릅니다. 클러스터 안의 주소도 그대로 남습니다.
  solution: [{ edit: "service {{name}}", set: { spec.type: NodePort } }, "kubectl get service {{name}}"]
  shortCut: ["kubectl get service {{name}}"]

- id: repair-service
  number: 49
  lesson: expose
  step: no-answer
  teaches: [selector, targetPort]
  minutes: 3
  values: { name: *names, service: [shop, entry, site], port: *ports }
  start:
    - *web
    - *client
    - { make: "Service {{service}}", spec.selector: { app: "{{name}}", tier: public }, spec.ports: [{ port: "{{port}}" }] }
  title: { en: A Service that does not respond, ko: 응답하지 않는 서비스 }
  text:
    en: "The pod `client` should reach both nginx pods of the Deployment `{{name}}` at `http://{{service}}:{{port}}`, but gets no response. Repair this."
    ko: "파드 `client`는 `http://{{service}}:{{port}}` 주소로 디플로이먼트 `{{name}}`의 두 nginx 파드에 접속해야 하는데 응답을 받지 못합니다. 고치세요."
  checks: [*both, *answers]
  keeps:
    - id: lasting
      after: answers
      cel: object.spec.selector.all(key, others[0].spec.template.metadata.labels[key] == object.spec.selector[key]) && others[0].spec.replicas == 2
      of: services/{{service}}
      with: deployments.apps/{{name}}
      text:
        en: "The repair has to outlast these two pods. The Service needs a selector that matches the template of `{{name}}`."
        ko: "지금의 두 파드가 교체되어도 동작해야 합니다. 서비스의 셀렉터가 `{{name}}`의 파드 템플릿과 맞아야 합니다."
  hints:
    - { en: "`kubectl describe service {{service}}` shows the selector, the ports and the endpoints.", ko: "`kubectl describe service {{service}}`에 셀렉터, 포트, 엔드포인트가 나옵니다." }
    - { en: "There are two mistakes. A pod needs all labels of the selector, and nginx listens on port 80.", ko: "잘못된 곳은 두 군데입니다. 파드에는 셀렉터의 레이블이 모두 있어야 하고, nginx는 80번 포트에서 리스닝합니다." }
  result:
    en: "No endpoints: look at the selector. Endpoints, but no response: look at `targetPort`."
    ko: "엔드포인트가 없으면 셀렉터를, 있는데도 응답이 없으면 `targetPort`를 보세요."
  solution: [{ edit: "service {{service}}", set: { spec.selector.tier: null, spec.ports.0.targetPort: 80 } }]
  otherSolution:
    - { edit: "deployment {{name}}", set: { spec.template.metadata.labels.tier: public } }
    - { edit: "service {{service}}", set: { spec.ports.0.targetPort: http } }
  shortCut: [{ edit: "service {{service}}", set: { spec.selector.tier: null } }]

- id: headless-service
  number: 50
  lesson: statefulset
  step: headless
  teaches: [clusterIP, None]
  minutes: 3
  values: { name: [store, shard, peer], service: [members, ring, group] }
  start:
    - { make: "StatefulSet {{name}}", spec.replicas: 2, spec.serviceName: "{{service}}", spec.podManagementPolicy: Parallel }
    - *client
  title: { en: A DNS name for each pod, ko: 파드마다 DNS 이름 하나 }
  text:
    en: "Create the Service that the StatefulSet `{{name}}` names. It has no cluster IP, and lets the pod `client` reach a single pod at `http://{{name}}-1.{{service}}`."
    ko: "스테이트풀셋 `{{name}}`에 적혀 있는 서비스를 만드세요. 이 서비스는 클러스터 IP가 없고, 파드 `client`가 `http://{{name}}-1.{{service}}` 주소로 특정 파드에 접속하게 해 줍니다."
  checks:
    - { id: headless, cel: "object.spec.clusterIP == 'None'", of: "services/{{service}}", text: { en: The Service has no cluster IP, ko: 서비스에 클러스터 IP가 없습니다 } }
    - { <<: *answers, exec: "curl -s -m 2 http://{{name}}-1.{{service}}" }
  hints:
    - { en: "Such a Service is called headless. A cluster IP can't be removed later: recreate the Service.", ko: 이런 서비스를 헤드리스라고 합니다. 한번 받은 주소는 없앨 수 없으니 그럴 때는 서비스를 다시 만드세요. }
    - { en: "It needs `clusterIP: None`, and a selector for the pods.", ko: "`clusterIP: None`과 파드를 고르는 셀렉터가 필요합니다." }
  result:
    en: "The Service's own name now gives the addresses of all ready pods."
    ko: 이제 서비스 이름을 조회하면 준비된 모든 파드의 주소가 나옵니다.
  solution: [{ apply: { make: "Service {{service}}", spec.clusterIP: None, spec.selector.app: "{{name}}" } }]
  otherSolution: [&headless "kubectl create service clusterip {{service}} --clusterip=None --tcp=80", "kubectl set selector service {{service}} app={{name}}"]
  shortCut: [*headless]

- id: external-name
  number: 51
  lesson: service-types
  step: external-name
  teaches: [--external-name]
  minutes: 2
  values: { name: [database, mail, payments], host: [db1, eu-west, legacy] }
  title: { en: A DNS alias for a server, ko: 외부 서버의 DNS 별칭 }
  text:
    en: "Apps of this namespace connect to `{{name}}`. Make this name a DNS alias of `{{host}}.example.com`, a server outside the cluster."
    ko: "이 네임스페이스의 앱은 `{{name}}`(이)라는 이름으로 접속합니다. 이 이름이 클러스터 밖의 서버 `{{host}}.example.com`의 DNS 별칭이 되게 하세요."
  checks:
    - id: alias
      cel: object.spec.type == 'ExternalName' && object.spec.externalName in ['{{host}}.example.com', '{{host}}.example.com.']
      of: services/{{name}}
      text: { en: "`{{name}}` stands for that server", ko: "`{{name}}`이(가) 그 서버를 가리킵니다" }
  hints:
    - { en: One type of Service has neither pods nor an address., ko: 파드도 주소도 없는 서비스 타입이 하나 있습니다. }
    - { en: "See `kubectl create service externalname --help`.", ko: "`kubectl create service externalname --help`를 보세요." }
  result:
    en: DNS responds with a CNAME. No proxy is involved, so ports can't be changed.
    ko: DNS가 CNAME으로 응답합니다. 중간에 프록시가 없어서 포트는 바꿀 수 없습니다.
  solution: ["kubectl create service externalname {{name}} --external-name={{host}}.example.com"]
  shortCut: ["kubectl create service clusterip {{name}} --tcp=80"]

- id: ingress-for-host
  number: 52
  lesson: ingress
  step: write
  teaches: [kubectl create ingress, --rule]
  minutes: 3
  values: { name: *names, port: *ports, host: [shop, news, club] }
  start:
    - { make: "Deployment {{name}}" }
    - { make: "Service {{name}}", spec.ports: [{ name: http, port: "{{port}}", targetPort: 80 }] }
    - *client
  title: { en: Ingress routing by host, ko: 인그레스의 호스트 라우팅 }
  text:
    en: "Create an Ingress `{{name}}` of the class `nginx`. It sends all paths of the host `{{host}}-{{suffix}}.localhost` to the Service `{{name}}`."
    ko: "클래스가 `nginx`인 인그레스 `{{name}}`을(를) 만드세요. 호스트 `{{host}}-{{suffix}}.localhost`의 모든 경로를 서비스 `{{name}}`(으)로 보냅니다."
  checks:
    - id: rule
      cel: >-
        (object.spec.ingressClassName == 'nginx' || object.metadata.annotations['kubernetes.io/ingress.class'] == 'nginx')
        && object.spec.rules.exists(r, r.host == '{{host}}-{{suffix}}.localhost'
        && (has(object.spec.defaultBackend) || r.http.paths.exists(p, p.pathType != 'Exact' && p.?path.orValue('').matches('^/?($|[(.*])'))))
      of: ingresses.networking.k8s.io/{{name}}
      text: { en: The Ingress has this class and host, ko: 인그레스의 클래스와 호스트가 맞습니다 }
    - id: answers
      exec: 'for path in "" index.html; do curl -sf -m 2 -H "Host: {{host}}-{{suffix}}.localhost" http://lab-ingress.kube-system/$path || exit 1; done'
      from: app=client
      contains: Welcome to nginx
      text: { en: "`/` and the paths below it respond", ko: "`/`와 그 아래 경로가 응답합니다" }
  hints:
    - { en: "`kubectl create ingress --help` has examples. The rule needs the Service's port.", ko: "`kubectl create ingress --help`에 예가 있습니다. 규칙에는 서비스의 포트를 적습니다." }
    - { en: "All paths means `pathType: Prefix`. In `--rule`, that is a `*` after the path.", ko: "모든 경로는 `pathType: Prefix`입니다. `--rule`에서는 경로 뒤에 `*`를 붙입니다." }
  result:
    en: "Without the `*`, the rule is `Exact`, and only `/` itself responds."
    ko: "`*`가 없으면 `Exact` 규칙이 되어 `/`만 응답합니다."
  solution: ['kubectl create ingress {{name}} --class=nginx --rule="{{host}}-{{suffix}}.localhost/*={{name}}:{{port}}"']
  otherSolution: ['kubectl create ingress {{name}} --class=nginx --rule="{{host}}-{{suffix}}.localhost/*={{name}}:http"']
  shortCut:
    - >-
      kubectl create ingress {{name}} --class=nginx --rule="{{host}}-{{suffix}}.localhost/={{name}}:{{port}}"
      --rule="{{host}}-{{suffix}}.localhost/index.html={{name}}:{{port}}"

- id: ingress-by-path
  number: 53
  lesson: ingress
  step: path
  teaches: [pathType, Prefix]
  minutes: 4
  values: { name: *names, second: [api, help, media], port: *ports, host: [shop, news, club] }
  start:
    - { make: "Deployment {{name}}" }
    - { make: "Service {{name}}" }
    - { make: "ConfigMap {{second}}", data: { status: "{{second}} is up" } }
    - make: Deployment {{second}}
      container.volumeMounts: [{ name: pages, mountPath: "/usr/share/nginx/html/{{second}}" }]
      pod.volumes: [{ name: pages, configMap: { name: "{{second}}" } }]
    - { make: "Service {{second}}", spec.ports: [{ port: "{{port}}", targetPort: 80 }] }
    - make: Ingress {{name}}
      spec.ingressClassName: nginx
      spec.rules:
        - host: "{{host}}-{{suffix}}.localhost"
          http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: "{{name}}", port: { number: 80 } } } }] }
    - *client
  title: { en: Ingress routing by path, ko: 인그레스의 경로 라우팅 }
  text:
    en: "The Ingress `{{name}}` sends everything to one Service. For the same host, send `/{{second}}` and all below it to the Service `{{second}}`, with the path unchanged. The rest stays as it is."
    ko: "인그레스 `{{name}}`은(는) 모든 요청을 한 서비스로 보냅니다. 같은 호스트에서 `/{{second}}` 경로와 그 아래는 경로를 바꾸지 않고 서비스 `{{second}}`(으)로 보내세요. 나머지는 지금 그대로 둡니다."
  checks:
    - id: second
      exec: 'curl -s -m 2 -H "Host: {{host}}-{{suffix}}.localhost" http://lab-ingress.kube-system/{{second}}/status'
      from: app=client
      contains: "{{second}} is up"
      text: { en: "`/{{second}}/status` comes from `{{second}}`", ko: "`/{{second}}/status`에 `{{second}}`이(가) 응답합니다" }
    - id: below
      cel: >-
        objects.exists(i, i.spec.rules.exists(r, r.http.paths.exists(p, p.backend.service.name == '{{second}}'
        && p.pathType != 'Exact' && p.path.matches('^/[(]?{{second}}/?($|[().*])'))))
      of: ingresses.networking.k8s.io
      text: { en: "The rule covers `/{{second}}` and all below it", ko: "규칙이 `/{{second}}` 경로와 그 아래 전부에 적용됩니다" }
      unmet: { en: "No rule sends all paths below /{{second}} to this Service.", ko: "/{{second}} 아래의 모든 경로를 이 서비스로 보내는 규칙이 없습니다." }
    - id: rest
      after: second
      exec: 'curl -s -m 2 -H "Host: {{host}}-{{suffix}}.localhost" http://lab-ingress.kube-system/'
      from: app=client
      contains: Welcome to nginx
      text: { en: "`/` still responds", ko: "`/`도 여전히 응답합니다" }
  keeps:
    - id: first
      cel: objects.exists(i, i.spec.rules.exists(r, r.http.paths.exists(p, p.path == '/' && p.backend.service.name == '{{name}}')))
      of: ingresses.networking.k8s.io
      text: { en: "`/` has to route to `{{name}}`.", ko: "`/` 경로는 `{{name}}`(으)로 가야 합니다." }
  hints:
    - { en: "A rule can have several `paths`. Look up the port with `kubectl get services`.", ko: "규칙 하나에 `paths`를 여럿 둘 수 있습니다. 포트는 `kubectl get services`에서 확인하세요." }
    - { en: "Copy the item for `/`, and change its path, Service and port.", ko: "`/` 항목을 복사해 경로, 서비스, 포트를 바꾸세요." }
  result:
    en: The longest matching path wins, whatever the order.
    ko: 적은 순서와 상관없이 가장 길게 맞는 경로가 선택됩니다.
  solution:
    - edit: ingress {{name}}
      set: { spec.rules.0.http.paths.1: &path { path: "/{{second}}", pathType: Prefix, backend: { service: { name: "{{second}}", port: { number: "{{port}}" } } } } }
  otherSolution: ['kubectl create ingress more --class=nginx --rule="{{host}}-{{suffix}}.localhost/{{second}}*={{second}}:{{port}}"']
  shortCut: [{ edit: "ingress {{name}}", set: { spec.rules.0.http.paths.1: { <<: *path, path: "/{{second}}/status", pathType: Exact } } }]

- id: allow-one-caller
  number: 54
  lesson: network-policy
  step: reading-rules
  teaches: [podSelector, ingress]
  minutes: 5
  values: { name: &servers [ledger, stock, records], role: [billing, audit, orders] }
  start:
    - &server { make: "Deployment {{name}}" }
    - &service { make: "Service {{name}}" }
    - { <<: *client, metadata.labels.role: "{{role}}" }
    - { <<: *client, make: Pod stranger, metadata.labels.role: guest }
  title: { en: Restrict incoming traffic, ko: 들어오는 트래픽 제한하기 }
  text:
    en: "Create a NetworkPolicy: the pods of `{{name}}` take connections only from pods of this namespace with the label `role={{role}}`. Other pods must not be restricted. Try it from `client` and `stranger`."
    ko: "`{{name}}`의 파드가 이 네임스페이스에서 레이블이 `role={{role}}`인 파드의 연결만 받도록 네트워크폴리시를 만드세요. 다른 파드는 제한하지 않습니다. `client`와 `stranger`에서 테스트해 보세요."
  checks:
    - id: policy
      cel: >-
        objects.exists(p, has(p.spec.ingress)) && objects.all(p, others.map(o, o.metadata.?labels.orValue({})).all(l,
        (l[?'app'].orValue('') == '{{name}}') == (p.spec.podSelector.?matchLabels.orValue({}).all(key, l[?key].orValue('') == p.spec.podSelector.matchLabels[key])
        && p.spec.podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) == (e.key in l && (!has(e.values) || l[e.key] in e.values)))))
        && p.spec.?ingress.orValue([]).all(r, r.from.all(f, (!has(f.namespaceSelector) || size(f.namespaceSelector) > 0
        && f.namespaceSelector.?matchLabels[?'kubernetes.io/metadata.name'].orValue('{{namespace}}') == '{{namespace}}')
        && (f.podSelector.matchLabels.role == '{{role}}'
        || f.podSelector.matchExpressions.exists(e, e.key == 'role' && e.operator == 'In' && e.values == ['{{role}}'])))))
      of: networkpolicies.networking.k8s.io
      with: pods
      text: { en: A policy for only these pods allows only that label in this namespace, ko: 이 파드만 고른 네트워크폴리시가 이 네임스페이스의 그 레이블만 허용합니다 }
    - id: blocked
      exec: curl -s --connect-timeout 2 http://{{name}}; test $? = 28 && echo blocked
      from: app=stranger
      contains: blocked
      text: { en: "`stranger` is blocked", ko: "`stranger`는 막힙니다" }
      unmet: { en: "The request of stranger was not dropped.", ko: "stranger의 요청이 차단되지 않았습니다." }
    - &allowed { id: allowed, after: blocked, exec: "curl -s -m 2 http://{{name}}", from: app=client, contains: nginx, text: { en: "`client` gets through", ko: "`client`는 통과합니다" } }
  hints:
    - { en: "`spec.podSelector` selects the pods to protect. See their labels with `--show-labels`.", ko: "`spec.podSelector`는 보호할 파드를 고릅니다. 레이블은 `--show-labels`로 보세요." }
    - { en: "The clients go in a second `podSelector`, below `ingress` and `from`.", ko: "클라이언트는 `ingress`의 `from` 아래에 있는 또 하나의 `podSelector`에 적습니다." }
  result:
    en: Once a policy selects a pod, all that no rule allows is dropped. The client just waits.
    ko: 네트워크폴리시가 파드를 고르고 나면 규칙이 허용하지 않은 연결은 모두 버려집니다. 클라이언트는 응답 없이 기다리게 됩니다.
  solution:
    - apply: &only { make: "NetworkPolicy {{name}}", spec.podSelector.matchLabels.app: "{{name}}", spec.ingress: [{ from: [{ podSelector: { matchLabels: { role: "{{role}}" } } }] }] }
  otherSolution:
    - apply: { <<: *only, spec.ingress: [{ ports: [{ port: 80 }], from: [{ podSelector: { matchExpressions: [{ key: role, operator: In, values: ["{{role}}"] }] } }] }] }
  shortCut:
    - apply: { <<: *only, spec.ingress: [{ from: [{ podSelector: { matchLabels: { role: "{{role}}" } } }, { podSelector: { matchLabels: { role: other } } }] }] }

- id: limit-egress
  number: 55
  lesson: network-policy
  step: both-ends
  teaches: [Egress, UDP, "53"]
  minutes: 6
  values: { name: *servers, other: [payroll, archive, admin] }
  start: [*server, *service, { make: "Deployment {{other}}" }, { make: "Service {{other}}" }, *client]
  title: { en: Restrict outgoing traffic, ko: 나가는 트래픽 제한하기 }
  text:
    en: "Restrict what the pod `client` may connect to: only the pods of `{{name}}`, and DNS. `http://{{name}}` has to work, and `http://{{other}}` must not."
    ko: "파드 `client`가 접속할 수 있는 곳을 `{{name}}`의 파드와 DNS로 제한하세요. `http://{{name}}` 주소는 되고 `http://{{other}}` 주소는 안 되어야 합니다."
  checks:
    - id: policy
      cel: >-
        objects.filter(p, 'Egress' in p.spec.policyTypes && others.filter(o, o.metadata.name == 'client').map(o, o.metadata.labels).exists(l,
        p.spec.podSelector.?matchLabels.orValue({}).all(key, l[?key].orValue('') == p.spec.podSelector.matchLabels[key])
        && p.spec.podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) == (e.key in l && (!has(e.values) || l[e.key] in e.values))))).size() > 0
      of: networkpolicies.networking.k8s.io
      with: pods
      text: { en: "A policy restricts the outgoing connections of `client`", ko: "`client`에서 나가는 연결을 제한하는 네트워크폴리시가 있습니다" }
    - id: blocked
      exec: curl -s --connect-timeout 2 http://{{other}}; test $? = 28 && echo blocked
      from: app=client
      contains: blocked
      text: { en: "`{{other}}` is out of reach", ko: "`{{other}}`에는 접속할 수 없습니다" }
      unmet: { en: "The request for {{other}} was not dropped on its way.", ko: "{{other}}에 보낸 요청이 도중에 차단되지 않았습니다." }
    - { <<: *allowed, text: { en: "`{{name}}` responds, by its name", ko: "`{{name}}`에는 이름으로 접속합니다" } }
  keeps:
    # Each rule for `client` is for port 53, or leads to DNS, or in this namespace to no pod but the server's: not even to one without labels.
    - id: only
      after: policy
      cel: >-
        objects.filter(p, 'Egress' in p.spec.policyTypes && others.filter(o, o.metadata.name == 'client').map(o, o.metadata.labels).exists(l,
        p.spec.podSelector.?matchLabels.orValue({}).all(key, l[?key].orValue('') == p.spec.podSelector.matchLabels[key])
        && p.spec.podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) == (e.key in l && (!has(e.values) || l[e.key] in e.values)))))
        .all(p, p.spec.?egress.orValue([]).all(r, r.ports.all(port, string(port.port) in ['53', 'dns', 'dns-tcp'] && !has(port.endPort))
        || r.to.all(t, t.podSelector.matchLabels['k8s-app'] == 'kube-dns' || t.ipBlock.cidr == '10.96.0.10/32'
        || t.podSelector.matchExpressions.exists(e, e.operator == 'In' && e.values == ['kube-dns'])
        || (!has(t.namespaceSelector) || size(t.namespaceSelector.matchLabels) > 0 && t.namespaceSelector.matchLabels[?'kubernetes.io/metadata.name'].orValue('{{namespace}}') == '{{namespace}}'
        || t.namespaceSelector.matchExpressions.exists(e, e.operator == 'In' && e.values == ['{{namespace}}']))
        && (others.map(o, o.metadata.?labels.orValue({})) + [dyn({})]).all(l, l.app == '{{name}}' || !(
        t.podSelector.?matchLabels.orValue({}).all(key, l[?key].orValue('') == t.podSelector.matchLabels[key])
        && t.podSelector.?matchExpressions.orValue([]).all(e, (e.operator in ['In', 'Exists']) == (e.key in l && (!has(e.values) || l[e.key] in e.values))))))))
      of: networkpolicies.networking.k8s.io
      with: pods
      text: { en: "Allow only the pods of `{{name}}`, and DNS.", ko: "`{{name}}`의 파드와 DNS만 허용하세요." }
  hints:
    - { en: "The policy selects `client`, and has `policyTypes: [Egress]`.", ko: "네트워크폴리시는 `client`를 고르고 `policyTypes: [Egress]`를 갖습니다." }
    - { en: "It needs two rules: one to the pods, and one for port 53, with UDP and TCP.", ko: "규칙이 둘 필요합니다. 하나는 그 파드로 가는 것, 하나는 53번 포트(UDP와 TCP)입니다." }
  result:
    en: Looking up a name is a connection too. Without its rule, only addresses work.
    ko: 이름 조회도 연결입니다. 그 규칙이 없으면 IP 주소로만 접속할 수 있습니다.
  solution:
    - apply: &out
        make: NetworkPolicy client
        spec.podSelector.matchLabels.app: client
        spec.policyTypes: [Egress]
        spec.egress:
          - &toServer { to: [{ podSelector: { matchLabels: { app: "{{name}}" } } }] }
          - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  otherSolution:
    - apply:
        <<: *out
        spec.egress:
          - *toServer
          - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }, podSelector: { matchLabels: { k8s-app: kube-dns } } }]
  shortCut:
    - apply:
        <<: *out
        spec.egress:
          - to: [{ podSelector: { matchExpressions: [{ key: app, operator: NotIn, values: ["{{other}}"] }] } }]
          - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]

- id: label-for-policy
  number: 56
  lesson: network-policy
  step: allow
  teaches: [kubectl label pod]
  minutes: 3
  values: { name: *servers, key: [access, pass, badge], value: [gold, staff, inner] }
  start:
    - *server
    - *service
    - *client
    - { make: NetworkPolicy closed, spec: { podSelector: {}, policyTypes: [Ingress] } }
    - { make: NetworkPolicy rule-a, spec.podSelector.matchLabels.app: cache, spec.ingress: [{ from: [{ podSelector: { matchLabels: { "{{key}}": basic } } }] }] }
    - { make: NetworkPolicy rule-b, spec.podSelector.matchLabels.app: "{{name}}", spec.ingress: [{ from: [{ podSelector: { matchLabels: { "{{key}}": "{{value}}", zone: office } } }] }] }
  title: { en: Satisfy a NetworkPolicy, ko: 네트워크폴리시 통과하기 }
  text:
    en: "NetworkPolicies keep the pod `client` away from `http://{{name}}`. Let it through, without adding, changing or deleting a policy."
    ko: "네트워크폴리시 때문에 파드 `client`가 `http://{{name}}` 주소에 접속하지 못합니다. 네트워크폴리시를 추가하거나 바꾸거나 지우지 말고 통과하게 하세요."
  checks:
    - { id: allowed, exec: "curl -s -m 2 http://{{name}}", from: app=client, contains: nginx, text: { en: "`client` gets through", ko: "`client`가 통과합니다" } }
  keeps:
    - id: policies
      cel: >-
        size(objects) == 3 && objects.exists(p, size(p.spec.podSelector) == 0 && !has(p.spec.ingress) && 'Ingress' in p.spec.policyTypes)
        && objects.exists(p, p.spec.podSelector.matchLabels.app == 'cache')
        && objects.exists(p, p.spec.ingress == [{'from': [{'podSelector': {'matchLabels': {'{{key}}': '{{value}}', 'zone': 'office'}}}]}])
      of: networkpolicies.networking.k8s.io
      text: { en: Leave the policies as they were., ko: 네트워크폴리시는 원래대로 두세요. }
  hints:
    - { en: "`kubectl describe networkpolicies` shows whom each one lets in.", ko: "`kubectl describe networkpolicies`에 네트워크폴리시마다 어느 파드를 허용하는지 나옵니다." }
    - { en: "Find the policy that selects `{{name}}`. `client` needs all labels of its rule.", ko: "`{{name}}`을(를) 고르는 네트워크폴리시를 찾으세요. `client`에는 그 규칙의 레이블이 모두 있어야 합니다." }
  result:
    en: Policies trust labels. So whoever may label pods decides who gets in.
    ko: 네트워크폴리시는 레이블을 믿습니다. 그래서 파드에 레이블을 붙일 수 있는 사람이 접근 여부를 정하게 됩니다.
  solution: ["kubectl label pod client {{key}}={{value}} zone=office"]
  shortCut: [kubectl delete networkpolicies --all]

- id: find-behind-service
  number: 57
  lesson: expose
  step: by-name
  teaches: [kubectl exec client -- curl]
  minutes: 3
  values: { name: *servers, port: { from: 7000, to: 7999 }, number: { from: 10000, to: 99998 } }
  start:
    - make: Deployment {{name}}
      pod.volumes: [{ name: pages, emptyDir: {} }]
      pod.initContainers:
        - { name: count, image: "busybox:1.36", command: [sh, -c, "echo $(({{number}} + 1)) > /out/total"], volumeMounts: [{ name: pages, mountPath: /out }] }
      container.volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
    - { make: "Service {{name}}", spec.ports: [{ port: "{{port}}", targetPort: 80 }] }
    - *client
  title: { en: Reach a Service from a pod, ko: 파드에서 서비스에 요청하기 }
  text:
    en: "The Service `{{name}}` has an address only inside the cluster. Find out the number in its response to an HTTP request for `/total`. The pod `client` has `curl`."
    ko: "서비스 `{{name}}`의 주소는 클러스터 안에서만 통합니다. `/total` 경로로 HTTP 요청을 보냈을 때 돌아오는 숫자를 알아내세요. 파드 `client`에 `curl`이 있습니다."
  checks:
    - { id: answer, answer: pods, is: "{{next number}}", text: { en: The number in the response, ko: 응답에 있는 숫자 } }
  hints:
    - { en: "`kubectl get services` shows the port.", ko: "포트는 `kubectl get services`에 나옵니다." }
    - { en: "Run `curl` with `kubectl exec`. The Service's name is its host name.", ko: "`kubectl exec`로 `curl`을 실행하세요. 서비스 이름이 곧 호스트 이름입니다." }
  result:
    en: "From another namespace, the name is `{{name}}.{{namespace}}`. From your own computer, use `kubectl port-forward`."
    ko: "다른 네임스페이스에서는 `{{name}}.{{namespace}}`(으)로 접속합니다. 내 컴퓨터에서는 `kubectl port-forward`를 쓰세요."
  solution: [kubectl get services, "kubectl exec client -- curl -sS http://{{name}}:{{port}}/total"]
  shortCut: [kubectl get services]
