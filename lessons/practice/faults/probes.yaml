- id: readiness-path
  number: 10
  title: { en: Wrong path of a readiness probe, ko: Readiness 프로브의 잘못된 경로 }
  lesson: probes
  reason: not-ready
  stage: 7
  kind: Deployment
  field: container.readinessProbe.httpGet.path
  becomes: "{{typo was}}"
  shortCut: [{ edit: "deployment {{name}}", set: { container.readinessProbe: null } }]
  look: events
  hint:
    en: "The probe of `{{name}}` gets a response, but not a successful one. Which paths does the program really serve?"
    ko: "`{{name}}`의 프로브는 응답을 받지만 정상 응답이 아닙니다. 프로그램이 실제로 제공하는 경로는 무엇인가요?"
  cause:
    en: "The readiness probe requested `{{wrong}}`, which does not exist. A pod that is not ready gets no requests."
    ko: "Readiness 프로브가 요청한 `{{wrong}}`은(는) 없는 경로입니다. 준비되지 않은 파드는 요청을 받지 못합니다."

- id: readiness-port
  number: 11
  title: { en: Wrong port of a readiness probe, ko: Readiness 프로브의 잘못된 포트 }
  lesson: probes
  reason: probe-port or not-ready
  stage: 7
  kind: Deployment
  field: container.readinessProbe.*.port
  becomes: "{{next was}}"
  shortCut: [{ edit: "deployment {{name}}", set: { container.readinessProbe: null } }]
  look: events
  hint:
    en: "Compare the port of the probe in `{{name}}` with the one that the program listens on."
    ko: "`{{name}}`의 프로브 포트를 프로그램이 실제로 리스닝하는 포트와 비교하세요."
  cause:
    en: "The readiness probe tried port {{wrong}}, but the program listens on {{was}}."
    ko: "Readiness 프로브는 {{wrong}}번 포트를 확인했지만 프로그램은 {{was}}번 포트에서 리스닝합니다."

- id: readiness-delay
  number: 12
  title: { en: Readiness probe starts too late, ko: 너무 늦게 시작하는 Readiness 프로브 }
  lesson: probes
  reason: probe-delay
  stage: 7
  kind: Deployment
  where: has(object.spec.template.spec.containers[0].readinessProbe)
  field: container.readinessProbe.initialDelaySeconds
  isNew: true
  becomes: 3000
  shortCut: [{ edit: "deployment {{name}}", set: { container.readinessProbe: null } }]
  look: events
  hint:
    en: "No probe of `{{name}}` has failed. When is the first one due? `describe` shows it as `delay`."
    ko: "`{{name}}`에서 실패한 프로브는 없습니다. 첫 프로브는 언제 시작하나요? `describe`에 `delay`로 나옵니다."
  cause:
    en: "`initialDelaySeconds` counts seconds, not milliseconds. The first probe was due after 50 minutes."
    ko: "`initialDelaySeconds`는 밀리초가 아니라 초 단위입니다. 첫 프로브가 50분 뒤에야 시작될 참이었습니다."

- id: readiness-scheme
  number: 13
  title: { en: HTTPS probe on an HTTP port, ko: HTTP 포트에 보낸 HTTPS 프로브 }
  lesson: probes
  reason: probe-scheme
  stage: 7
  kind: Deployment
  where: has(object.spec.template.spec.containers[0].readinessProbe.httpGet)
  field: container.readinessProbe.httpGet.scheme
  isNew: true
  becomes: HTTPS
  shortCut: [{ edit: "deployment {{name}}", set: { container.readinessProbe: null } }]
  look: events
  hint:
    en: "Which protocol does the probe of `{{name}}` speak, and which the program?"
    ko: "`{{name}}`의 프로브는 어떤 프로토콜을 쓰고, 프로그램은 어떤 프로토콜을 쓰나요?"
  cause:
    en: "The readiness probe spoke HTTPS to a port that serves plain HTTP."
    ko: "Readiness 프로브가 일반 HTTP 포트에 HTTPS로 접속했습니다."

- id: readiness-file
  number: 14
  title: { en: Wrong file of a readiness probe, ko: Readiness 프로브의 잘못된 파일 }
  lesson: probes
  reason: not-ready
  stage: 7
  kind: Deployment
  field: container.readinessProbe.exec.command.1
  becomes: "{{typo was}}"
  shortCut: [{ edit: "deployment {{name}}", set: { container.readinessProbe: null } }]
  look: events
  hint:
    en: "The probe of `{{name}}` reads a file. Which file does the init container make?"
    ko: "`{{name}}`의 프로브는 파일을 읽습니다. 초기화 컨테이너는 어떤 파일을 만드나요?"
  cause:
    en: "The readiness probe looked for `{{wrong}}`, but the file is `{{was}}`."
    ko: "Readiness 프로브는 `{{wrong}}`을(를) 찾았지만 실제 파일은 `{{was}}`입니다."

- id: liveness-port
  number: 15
  title: { en: Wrong port of a liveness probe, ko: Liveness 프로브의 잘못된 포트 }
  lesson: probes
  reason: probe-port or probe-restart
  kind: Deployment
  field: container.livenessProbe.tcpSocket.port
  becomes: "{{next was}}"
  besides:
    container.livenessProbe.periodSeconds: 1
    container.livenessProbe.failureThreshold: 2
    container.readinessProbe.initialDelaySeconds: 8
  shortCut: [{ edit: "deployment {{name}}", set: { container.livenessProbe: null } }]
  look: events
  hint:
    en: "The program of `{{name}}` does not crash. What kills it, and why?"
    ko: "`{{name}}`의 프로그램은 스스로 죽지 않습니다. 누가, 왜 종료시키나요?"
  cause:
    en: "The liveness probe tried port {{wrong}} instead of {{was}}. So the kubelet restarted a healthy program before it was ever ready."
    ko: "Liveness 프로브가 {{was}}번 대신 {{wrong}}번 포트를 확인했습니다. 그래서 kubelet이 멀쩡한 프로그램을 준비되기도 전에 재시작했습니다."

- id: probe-redirect
  number: 90
  title: { en: Probe redirected to a login, ko: 로그인으로 리다이렉트되는 프로브 }
  lesson: probes
  reason: probe-status
  apps: [shop]
  kind: ConfigMap
  field: data.default\.conf
  replace: return 200 ok;
  with: "return 302 /login; } location = /login { return 401;"
  afterwards: ["kubectl rollout restart deployment/{{web}}"]
  look: events
  hint:
    en: "The probe of `{{web}}` gets 401, but not from the path that it requests. Read the ConfigMap `{{name}}`."
    ko: "`{{web}}`의 프로브가 401을 받는데, 요청한 경로가 보낸 응답이 아닙니다. 컨피그맵 `{{name}}`을(를) 읽어 보세요."
  cause:
    en: "The kubelet follows a redirect to the same host, and judges the last response. A probe needs a path without a login."
    ko: "kubelet은 같은 호스트로 가는 리다이렉트를 따라가 마지막 응답으로 판단합니다. 프로브에는 로그인이 필요 없는 경로를 써야 합니다."

- id: probe-port-name
  number: 91
  title: { en: Wrong port name in a probe, ko: 프로브의 잘못된 포트 이름 }
  lesson: probes
  reason: probe-port-name
  stage: 7
  kind: Deployment
  field: container.readinessProbe.httpGet.port
  becomes: health
  look: events
  hint:
    en: "The probe of `{{name}}` names its port. Where would that name be defined?"
    ko: "`{{name}}`의 프로브는 포트를 이름으로 가리킵니다. 그 이름은 어디에 정의되어 있어야 하나요?"
  cause:
    en: "No port of the container was called `{{wrong}}`, so the probe never ran. Use the number, or a name from `ports`."
    ko: "컨테이너에 이름이 `{{wrong}}`인 포트가 없어서 프로브가 실행되지 못했습니다. 포트 번호나 `ports`에 있는 이름을 쓰세요."

- id: slow-start
  number: 92
  title: { en: Probe gives up during the start, ko: 시작을 기다리지 않는 프로브 }
  lesson: probes
  reason: probe-restart
  apps: [portal]
  kind: Deployment
  field: container.livenessProbe.periodSeconds
  becomes: 1
  besides:
    container.command: [sh, -c, "echo Loading the timetable; sleep 8; exec nginx -g 'daemon off;'"]
  repair: [{ edit: "deployment {{name}}", set: { container.startupProbe: { tcpSocket: { port: 80 }, periodSeconds: 1, failureThreshold: 30 } } }]
  otherRepair: [{ edit: "deployment {{name}}", set: { container.livenessProbe.initialDelaySeconds: 20 } }]
  shortCut: [{ edit: "deployment {{name}}", set: { container.command: null } }]
  keeps:
    - id: slow
      cel: >-
        object.spec.template.spec.containers[0].command.exists(word, word.contains('sleep 8'))
      of: deployments.apps/{{name}}
      text:
        en: "The `sleep 8` stands for work that `{{name}}` has to do at its start. Keep it."
        ko: "`sleep 8`은 `{{name}}`이(가) 시작할 때 꼭 해야 하는 작업을 흉내 낸 것입니다. 그대로 두세요."
  look: events
  hint:
    en: "How long does `{{name}}` need to start, and how long does its liveness probe wait?"
    ko: "`{{name}}`이(가) 시작하는 데 얼마나 걸리고, Liveness 프로브는 얼마나 기다려 주나요?"
  cause:
    en: "The start takes 8 seconds, and the liveness probe gave up after 3. A startup probe holds it back until the program has started."
    ko: "시작에는 8초가 걸리는데 Liveness 프로브는 3초 만에 포기했습니다. Startup 프로브를 두면 프로그램이 시작될 때까지 Liveness 프로브가 기다립니다."
