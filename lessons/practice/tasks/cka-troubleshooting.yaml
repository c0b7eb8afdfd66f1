- id: pending-pods
  number: 67
  lesson: scheduler
  step: picky
  teaches: [nodeSelector, Pending]
  minutes: 4
  values: { name: &names [web, front, pages, gallery], memory: [32, 48, 64], zone: [moon, attic, annex] }
  broken:
    - make: Deployment {{name}}
      spec.replicas: 2
      pod.nodeSelector: { "site-{{suffix}}": "{{zone}}" }
      container.resources.requests.memory: "{{memory}}Ti"
  nodeLabels: ["site-{{suffix}}"]
  title: { en: Pods stuck in Pending, ko: Pending에 머무는 파드 }
  text:
    en: "The 2 pods of the Deployment `{{name}}` stay Pending. Each should request {{memory}}Mi of memory, and any node will do. Get them to run."
    ko: "디플로이먼트 `{{name}}`의 파드 2개가 Pending에 머물러 있습니다. 파드마다 메모리 {{memory}}Mi를 요청해야 하고, 노드는 어디든 괜찮습니다. 실행되게 하세요."
  checks:
    - &twoReady
      id: ready
      cel: >-
        object.status.observedGeneration == object.metadata.generation
        && [object.status.replicas, object.status.updatedReplicas, object.status.readyReplicas].all(n, n == 2)
      of: deployments.apps/{{name}}
      text: { en: 2 pods are up to date and ready, ko: 파드 2개가 최신이고 준비되었습니다 }
      unmet: { en: "Some pods are missing, old or not ready. See kubectl get pods.", ko: "파드가 모자라거나, 예전 것이거나, 준비되지 않았습니다. kubectl get pods로 확인하세요." }
    - id: request
      cel: size(objects) > 0 && objects.all(p, quantity(p.spec.containers[0].resources.requests.memory).compareTo(quantity('{{memory}}Mi')) == 0)
      of: pods -l app={{name}}
      text: { en: "Each requests {{memory}}Mi", ko: "파드마다 {{memory}}Mi를 요청합니다" }
      unmet: { en: "A pod requests no memory, or another amount.", ko: "메모리 요청이 없거나 값이 다른 파드가 있습니다." }
  hints:
    - { en: "The scheduler gives its reasons in the events of `kubectl describe pod`.", ko: "스케줄러는 `kubectl describe pod`의 이벤트에 이유를 적습니다." }
    - { en: "There are two causes: look at `nodeSelector`, and at the unit of the request.", ko: "원인은 둘입니다. `nodeSelector`와 요청의 단위를 보세요." }
  result:
    en: The event names only the first reason for each node, so one cause can hide another.
    ko: 이벤트에는 노드마다 첫 번째 이유만 나오므로 한 원인이 다른 원인을 가릴 수 있습니다.
  solution: [{ edit: "deployment {{name}}", set: { pod.nodeSelector: null, container.resources.requests.memory: "{{memory}}Mi" } }]
  otherSolution:
    - kubectl label nodes --all site-{{suffix}}={{zone}}
    - { edit: "deployment {{name}}", set: { container.resources: { limits: { memory: "{{memory}}Mi" } } } }
  shortCut: [{ edit: "deployment {{name}}", set: { pod.nodeSelector: null, container.resources: null } }]

- id: no-pods-at-all
  number: 68
  lesson: rbac
  step: account
  teaches: [kubectl create serviceaccount]
  minutes: 3
  values: { name: *names, account: [robot, runner, courier] }
  broken: [{ make: "Deployment {{name}}", spec.replicas: 2, pod.serviceAccountName: "{{account}}" }]
  title: { en: Not a single pod, ko: 파드가 하나도 없습니다 }
  text:
    en: "The Deployment `{{name}}` wants 2 pods, but has none. Its template is right, so leave it as it is. Get the pods to run."
    ko: "디플로이먼트 `{{name}}`은(는) 레플리카가 2개인데 파드가 하나도 없습니다. 템플릿은 올바르니 그대로 두고, 파드가 실행되게 하세요."
  checks: [*twoReady]
  keeps:
    - { id: template, cel: "object.spec.template.spec.serviceAccountName == '{{account}}'", of: "deployments.apps/{{name}}", text: { en: Leave the template as it was., ko: 템플릿은 원래대로 두세요. } }
  hints:
    - { en: "Pods are created by the ReplicaSet. Read its events: `kubectl describe replicasets`.", ko: "파드는 레플리카셋이 만듭니다. `kubectl describe replicasets`에서 이벤트를 읽어 보세요." }
    - { en: "Create what is missing. The controller waits longer after each failure, and `kubectl rollout restart` ends the wait.", ko: "없는 것을 만드세요. 컨트롤러는 실패할수록 오래 기다리는데, `kubectl rollout restart`를 하면 바로 다시 시도합니다." }
  result:
    en: A pod that the API server rejects never exists, so its owner has the event.
    ko: API 서버가 거부한 파드는 아예 생기지 않으므로 이벤트는 그 소유자에 남습니다.
  solution: ["kubectl create serviceaccount {{account}}", "kubectl rollout restart deployment {{name}}"]
  otherSolution: ["kubectl create serviceaccount {{account}}"]
  shortCut: ["kubectl set serviceaccount deployment {{name}} default"]

- id: names-do-not-resolve
  number: 69
  lesson: expose
  step: no-answer
  teaches: [dnsPolicy, ClusterFirst]
  minutes: 4
  values: { name: [ledger, stock, records], caller: [till, kiosk, desk] }
  start:
    - { make: "Deployment {{name}}" }
    - { make: "Service {{name}}" }
    - { make: "Deployment {{caller}}", container.image: curlimages/curl, container.command: [sleep, infinity], pod.dnsPolicy: Default }
  title: { en: A name that is not found, ko: 찾을 수 없는 이름 }
  text:
    en: "In the pod of the Deployment `{{caller}}`, `curl http://{{name}}` fails, although the Service works. Repair the Deployment, so that it finds all Services by their names."
    ko: "서비스는 정상인데도 디플로이먼트 `{{caller}}`의 파드에서 `curl http://{{name}}` 명령이 실패합니다. 모든 서비스를 이름으로 찾을 수 있게 디플로이먼트를 고치세요."
  checks:
    - { id: answers, exec: "curl -s -m 2 http://{{name}}", from: "app={{caller}}", contains: nginx, text: { en: "`{{caller}}` gets the page", ko: "`{{caller}}`이(가) 페이지를 받습니다" } }
    - { id: all, exec: "curl -sk -m 2 https://kubernetes.default/version && echo found", from: "app={{caller}}", contains: found, text: { en: It finds other Services too, ko: 다른 서비스도 찾습니다 } }
  hints:
    - { en: "Compare `/etc/resolv.conf` in the pod of `{{caller}}` with that in the pod of `{{name}}`.", ko: "`{{caller}}`의 파드와 `{{name}}`의 파드에서 `/etc/resolv.conf`를 비교해 보세요." }
    - { en: "Read `kubectl explain pod.spec.dnsPolicy`.", ko: "`kubectl explain pod.spec.dnsPolicy`를 읽어 보세요." }
  result:
    en: "`Default` is not the default: it means the node's DNS, which knows no Services."
    ko: "`Default`는 기본값이 아닙니다. 서비스를 모르는 노드의 DNS를 쓴다는 뜻입니다."
  solution: [{ edit: "deployment {{caller}}", set: { pod.dnsPolicy: ClusterFirst } }]
  otherSolution: [{ edit: "deployment {{caller}}", set: { pod.dnsPolicy: null } }]
  shortCut: ["kubectl rollout restart deployment {{caller}}"]

- id: find-exit-code
  number: 70
  lesson: jobs
  step: failing
  teaches: [kubectl describe pods -l job-name=]
  minutes: 3
  values: { name: [import, migrate, export], code: { from: 10, to: 120 } }
  broken:
    - make: Job {{name}}
      run: echo done
      spec.backoffLimit: 0
      pod.initContainers:
        - { name: fetch, image: "busybox:1.36", command: [sh, -c, "true"] }
        - { name: verify, image: "busybox:1.36", command: [sh, -c, "exit $(({{code}} + 1))"] }
  title: { en: Find the exit code, ko: 종료 코드 찾기 }
  text:
    en: "The Job `{{name}}` has failed, and its log says nothing. Find out the exit code of the container that failed."
    ko: "잡 `{{name}}`이(가) 실패했는데 로그에는 아무것도 없습니다. 실패한 컨테이너의 종료 코드를 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{next code}}", text: { en: The exit code, ko: 종료 코드 } }
  hints:
    - { en: "The Job's pod is still there, and its status remembers each container.", ko: "잡의 파드는 아직 남아 있고, 그 상태에 컨테이너마다 기록이 있습니다." }
    - { en: "In `kubectl describe pod`, look at the init containers too.", ko: "`kubectl describe pod`에서 초기화 컨테이너도 살펴보세요." }
  result:
    en: A code above 128 usually means a signal, such as 137 for SIGKILL. The others are the program's own.
    ko: 128보다 큰 코드는 보통 시그널을 뜻합니다(SIGKILL은 137). 나머지는 프로그램이 스스로 정한 값입니다.
  solution: ["kubectl describe pods -l job-name={{name}}"]
  otherSolution: ['kubectl get pods -o jsonpath="{.items[*].status.initContainerStatuses[*].state.terminated.exitCode}"']
  shortCut: [kubectl get jobs]

- id: find-failing-probe
  number: 71
  lesson: probes
  step: back
  teaches: [kubectl events --types=Warning]
  minutes: 3
  values: { name: *names, step: { from: 1000, to: 9998 } }
  broken:
    - make: Deployment {{name}}
      container.readinessProbe: { exec: { command: [sh, -c, "echo waiting for migration $(({{step}} + 1)); exit 1"] }, periodSeconds: 10 }
  title: { en: What does the probe say?, ko: 프로브는 뭐라고 할까 }
  text:
    en: "The pod of the Deployment `{{name}}` runs, but is not ready. Its probe prints the number of a migration that it waits for. Find out this number."
    ko: "디플로이먼트 `{{name}}`의 파드는 실행 중이지만 준비되지 않았습니다. 프로브가 기다리는 마이그레이션(migration)의 번호를 출력하고 있습니다. 그 번호를 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{next step}}", text: { en: The number of the migration, ko: 마이그레이션 번호 } }
  hints:
    - { en: "What a probe prints is not in the container's log.", ko: 프로브의 출력은 컨테이너 로그에 남지 않습니다. }
    - { en: "The kubelet puts it into an event. See `kubectl events --types=Warning`.", ko: "kubelet이 이벤트에 적어 둡니다. `kubectl events --types=Warning`을 보세요." }
  result:
    en: "For an HTTP probe, the event has the status code or the error of the connection."
    ko: HTTP 프로브라면 이벤트에 상태 코드나 연결 오류가 나옵니다.
  solution: [kubectl events --types=Warning]
  otherSolution: [kubectl describe pods]
  shortCut: ["kubectl logs deployment/{{name}}"]
