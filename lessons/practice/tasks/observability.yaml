- id: readiness-probe
  number: 23
  lesson: probes
  step: readiness
  teaches: [readinessProbe, periodSeconds]
  minutes: 3
  values: { name: &names [web, front, pages, gallery], period: [3, 4, 5], path: [ready, healthz, status] }
  start:
    - { make: ConfigMap pages, data: { "{{path}}": ok } }
    - make: Deployment {{name}}
      container.ports: [{ name: http, containerPort: 80 }]
      container.volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
      pod.volumes: [{ name: pages, configMap: { name: pages } }]
  title: { en: Only when ready, ko: 준비된 파드에만 }
  text:
    en: "Pods of the Deployment `{{name}}` should get requests only while an HTTP GET of `/{{path}}` on port 80 succeeds. Add the probe for this, to run every {{period}} seconds."
    ko: "디플로이먼트 `{{name}}`의 파드는 80번 포트의 `/{{path}}`에 보낸 HTTP GET이 성공하는 동안에만 요청을 받아야 합니다. {{period}}초마다 검사하는 알맞은 프로브를 추가하세요."
  checks:
    - id: spec
      cel: >-
        [object.spec.template.spec.containers[0].readinessProbe].all(p, p.httpGet.path in ['/{{path}}', '{{path}}'])
      of: deployments.apps/{{name}}
      text: { en: "The right kind of probe has this path", ko: "프로브의 종류와 경로가 맞습니다" }
      unmet: { en: "No probe that decides about requests checks /{{path}}.", ko: "요청을 받을지 정하는 프로브 중에 /{{path}} 경로를 확인하는 것이 없습니다." }
    - id: period
      after: spec
      object: deployments.apps/{{name}}
      equals: { spec.template.spec.containers.0.readinessProbe.periodSeconds: "{{period}}" }
      text: { en: "It runs every {{period}} seconds", ko: "{{period}}초마다 실행됩니다" }
    - &rolledOut
      id: ready
      after: spec
      cel: >-
        object.status.observedGeneration == object.metadata.generation && [object.status.replicas,
        object.status.updatedReplicas, object.status.readyReplicas].all(n, n == object.spec.replicas)
      of: deployments.apps/{{name}}
      text: { en: All pods are up to date and ready, ko: 모든 파드가 최신이고 준비되었습니다 }
      unmet: { en: "Some pods are missing, old or not ready. See kubectl get pods.", ko: "파드가 모자라거나, 예전 것이거나, 준비되지 않았습니다. kubectl get pods로 확인하세요." }
  hints:
    - { en: "Of the three probes, only one decides about requests.", ko: 세 가지 프로브 중 요청을 받을지 정하는 것은 하나뿐입니다. }
    - { en: "`readinessProbe` needs `httpGet` (`path`, `port`) and `periodSeconds`.", ko: "`readinessProbe`에 `httpGet`(`path`, `port`)과 `periodSeconds`를 적으세요." }
  result:
    en: A pod that is not ready leaves its Services. It is not restarted.
    ko: 준비되지 않은 파드는 서비스에서 빠질 뿐 재시작되지는 않습니다.
  solution:
    - { edit: "deployment {{name}}", set: { container.readinessProbe: &get { httpGet: { path: "/{{path}}", port: 80 }, periodSeconds: "{{period}}" } } }
  otherSolution:
    - { edit: "deployment {{name}}", set: { container.readinessProbe: { <<: *get, httpGet: { path: "/{{path}}", port: http } } } }
  shortCut: [{ edit: "deployment {{name}}", set: { container.livenessProbe: *get } }]

- id: liveness-probe
  number: 24
  lesson: probes
  step: liveness
  teaches: [livenessProbe, failureThreshold]
  minutes: 3
  values: { name: &workers [worker, mailer, sorter], file: [alive, healthy, beat], failures: [2, 4, 5] }
  start:
    - { make: "Deployment {{name}}", run: "touch /tmp/{{file}}; sleep infinity" }
  title: { en: Restart what hangs, ko: 멈춘 컨테이너 재시작하기 }
  text:
    en: "The container of the Deployment `{{name}}` is healthy while the command `cat /tmp/{{file}}` succeeds in it. Let the kubelet restart it after {{failures}} failures in a row."
    ko: "디플로이먼트 `{{name}}`의 컨테이너는 안에서 `cat /tmp/{{file}}` 명령이 성공하는 동안 정상입니다. 연달아 {{failures}}번 실패하면 kubelet이 컨테이너를 재시작하게 하세요."
  checks:
    - id: spec
      cel: >-
        [object.spec.template.spec.containers[0].livenessProbe].all(p,
        [p.exec.command.filter(word, !word.endsWith('busybox'))].all(words, !words[0].contains(' ')
        && (words[0].matches('(^|/)a?sh$') && words.exists(word, word.matches('^-[a-z]*c'))
        ? words.filter(word, !word.startsWith('-'))[1] : words.join(' '))
        .matches(r'^\s*(exec +)?(\S*/)?(cat|ls|stat|test +-[efr]|\[ +-[efr]) +\W?/tmp/{{file}}\W?( +\])?( *[12&]?> *\S+)*( *\|\| *exit 1)?[\s;]*$')))
      of: deployments.apps/{{name}}
      text: { en: The right kind of probe runs this command, ko: 알맞은 프로브가 이 명령을 실행합니다 }
      unmet: { en: "No probe that restarts the container runs cat /tmp/{{file}}.", ko: "컨테이너를 재시작하는 프로브 중에 cat /tmp/{{file}} 명령을 실행하는 것이 없습니다." }
    - id: failures
      after: spec
      object: deployments.apps/{{name}}
      equals: { spec.template.spec.containers.0.livenessProbe.failureThreshold: "{{failures}}" }
      text: { en: "{{failures}} failures in a row restart the container", ko: "{{failures}}번 연속 실패하면 컨테이너가 재시작됩니다" }
    - *rolledOut
  hints:
    - { en: "Read `kubectl explain pod.spec.containers.livenessProbe`.", ko: "`kubectl explain pod.spec.containers.livenessProbe`를 읽어 보세요." }
    - { en: "`exec.command` is a list with one item for each word. `failureThreshold` counts the failures.", ko: "`exec.command`는 단어마다 항목이 하나인 목록입니다. 실패 횟수는 `failureThreshold`입니다." }
  result:
    en: "The container restarts in the same pod. `RESTARTS` in `kubectl get pods` counts it."
    ko: "컨테이너는 같은 파드 안에서 재시작됩니다. 횟수는 `kubectl get pods`의 `RESTARTS`에 나옵니다."
  solution:
    - { edit: "deployment {{name}}", set: { container.livenessProbe: { exec: { command: [cat, "/tmp/{{file}}"] }, failureThreshold: "{{failures}}" } } }
  otherSolution:
    - { edit: "deployment {{name}}", set: { container.livenessProbe: { exec: { command: [sh, -c, "cat /tmp/{{file}}"] }, failureThreshold: "{{failures}}" } } }
  shortCut:
    - { edit: "deployment {{name}}", set: { container.livenessProbe: { exec: { command: [echo, cat, "/tmp/{{file}}"] }, failureThreshold: "{{failures}}" } } }

- id: startup-probe
  number: 25
  lesson: probes
  step: startup
  teaches: [startupProbe, failureThreshold]
  minutes: 4
  values: { name: *names, seconds: [60, 90, 120] }
  start:
    - { make: "Deployment {{name}}", container.livenessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5 } }
  title: { en: Time to start, ko: 시작할 시간 주기 }
  text:
    en: "The next version of the Deployment `{{name}}` will be slow to open port 80. Add a probe that waits for this port for at least {{seconds}} seconds. Leave the liveness probe as it is."
    ko: "디플로이먼트 `{{name}}`의 다음 버전은 80번 포트를 여는 데 오래 걸립니다. 이 포트가 열리기를 적어도 {{seconds}}초 기다려 주는 프로브를 추가하세요. Liveness 프로브는 그대로 둡니다."
  checks:
    - id: spec
      cel: >-
        [object.spec.template.spec.containers[0].startupProbe].all(p, (['tcpSocket', 'httpGet'].exists(kind, p[kind].port == 80
        || object.spec.template.spec.containers[0].ports.exists(port, port.name == p[kind].port && port.containerPort == 80))
        || [p.exec.command.join(' ')].all(line, line.matches('80|localhost|127.0.0.1') && line.matches(r'\b(curl|wget|nc|netstat|ss)\b|/dev/tcp|/proc/net')))
        && p.?initialDelaySeconds.orValue(0) + p.periodSeconds * p.failureThreshold >= {{seconds}})
      of: deployments.apps/{{name}}
      text: { en: "The start may take {{seconds}} seconds", ko: "시작에 {{seconds}}초까지 걸려도 됩니다" }
      unmet: { en: "No probe waits for port 80, or it gives up before {{seconds}} seconds.", ko: "80번 포트를 기다리는 프로브가 없거나, {{seconds}}초가 되기 전에 포기합니다." }
    - *rolledOut
  keeps:
    - id: liveness
      cel: "[object.spec.template.spec.containers[0].livenessProbe].all(p, p.tcpSocket.port == 80 && p.periodSeconds == 5 && p.failureThreshold == 3 && !has(p.initialDelaySeconds))"
      of: deployments.apps/{{name}}
      text: { en: Leave the liveness probe as it is., ko: Liveness 프로브는 그대로 두세요. }
  hints:
    - { en: A third kind of probe holds the other two back until it succeeds., ko: 성공할 때까지 다른 두 프로브를 미뤄 주는 세 번째 프로브가 있습니다. }
    - { en: "A `startupProbe` waits for `periodSeconds` times `failureThreshold`.", ko: "`startupProbe`는 `periodSeconds`와 `failureThreshold`를 곱한 시간만큼 기다립니다." }
  result:
    en: Unlike a fixed delay, it ends as soon as the app is there.
    ko: 고정된 지연과 달리 앱이 뜨는 즉시 기다림이 끝납니다.
  solution:
    - { edit: "deployment {{name}}", set: { container.startupProbe: { tcpSocket: { port: 80 }, periodSeconds: 1, failureThreshold: "{{seconds}}" } } }
  otherSolution:
    - { edit: "deployment {{name}}", set: { container.startupProbe: { httpGet: { port: 80 }, periodSeconds: 3, failureThreshold: 50 } } }
  shortCut:
    - { edit: "deployment {{name}}", set: { container.startupProbe: { exec: { command: [echo, "localhost:80"] }, periodSeconds: 3, failureThreshold: 50 } } }

- id: removed-api
  number: 26
  lesson: operators
  step: versions
  teaches: [policy/v1]
  minutes: 4
  values: { name: *names, replicas: [2, 3], hour: { from: 1, to: 5 } }
  files:
    old.yaml: |
      apiVersion: extensions/v1beta1
      kind: Deployment
      metadata:
        name: {{name}}
      spec:
        replicas: {{replicas}}
        template:
          metadata:
            labels:
              app: {{name}}
          spec:
            containers:
              - name: app
                image: nginx:1.27
      ---
      apiVersion: policy/v1beta1
      kind: PodDisruptionBudget
      metadata:
        name: {{name}}
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: {{name}}
  title: { en: Removed API versions, ko: 제거된 API 버전 }
  text:
    en: "[files/old.yaml](files/old.yaml) uses API versions that were removed. Bring both objects up to date without changing their meaning, and apply the file."
    ko: "[files/old.yaml](files/old.yaml)은 이미 없어진 API 버전을 씁니다. 두 오브젝트의 뜻은 그대로 두고 지금의 API에 맞게 고쳐 적용하세요."
  checks:
    - id: deployment
      object: deployments.apps/{{name}}
      equals: { status.readyReplicas: "{{replicas}}", spec.template.metadata.labels.app: "{{name}}" }
      text: { en: The Deployment runs, ko: 디플로이먼트가 실행됩니다 }
    - id: image
      after: deployment
      cel: object.spec.template.spec.containers.all(c, c.image.matches('(^|/)nginx:1.27$'))
      of: deployments.apps/{{name}}
      text: { en: "It has the same image as before", ko: "이미지가 전과 같습니다" }
      unmet: { en: "The template has another image than nginx:1.27.", ko: "템플릿의 이미지가 nginx:1.27이 아닙니다." }
    - id: budget
      object: poddisruptionbudgets.policy/{{name}}
      equals: { spec.maxUnavailable: 1, status.currentHealthy: "{{replicas}}" }
      text: { en: The PodDisruptionBudget covers its pods, ko: PodDisruptionBudget이 그 파드에 적용됩니다 }
  hints:
    - { en: "`kubectl api-resources` shows today's version of each kind.", ko: "`kubectl api-resources`에 종류마다 지금의 버전이 나옵니다." }
    - { en: "In `apps/v1`, a Deployment must have a `selector`.", ko: "`apps/v1`의 디플로이먼트에는 `selector`가 꼭 있어야 합니다." }
  result:
    en: A new version may have other fields, too. The API server warns of a deprecated version before it is removed.
    ko: 버전이 바뀌면 필드도 달라질 수 있습니다. API 서버는 없어질 버전을 쓰면 미리 경고합니다.
  solution:
    - write: files/old.yaml
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: {{name}}
        spec:
          replicas: {{replicas}}
          selector:
            matchLabels:
              app: {{name}}
          template:
            metadata:
              labels:
                app: {{name}}
            spec:
              containers:
                - name: app
                  image: nginx:1.27
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata:
          name: {{name}}
        spec:
          maxUnavailable: 1
          selector:
            matchLabels:
              app: {{name}}
    - kubectl apply -f files/old.yaml
  otherSolution:
    - &create kubectl create deployment {{name}} --image=nginx:1.27 --replicas={{replicas}}
    - kubectl create pdb {{name}} --selector=app={{name}} --max-unavailable=1
  shortCut: [*create]

- id: find-in-logs
  number: 27
  lesson: pods
  step: two-in-one
  teaches: [kubectl logs, -c]
  minutes: 2
  values: { name: [checkout, billing, orders], line: { from: 15, to: 45 }, order: { from: 10000, to: 99900 } }
  start:
    - make: Pod {{name}}
      container.name: proxy
      pod.containers.1:
        name: ledger
        image: busybox:1.36
        command: [sh, -c, "n={{line}}; for i in $(seq 1 60); do if [ $i = $n ]; then echo ERROR order $(({{order}} + 1)) refused; else echo INFO order $(({{order}} + 1 + i - n)) paid; fi; done; sleep infinity"]
  title: { en: One line in the log, ko: 로그 속의 한 줄 }
  text:
    en: "A container of the pod `{{name}}` has logged an `ERROR` about one order. Find out the number of this order."
    ko: "파드 `{{name}}`의 한 컨테이너가 어떤 주문(order)에 대해 `ERROR`를 기록했습니다. 그 주문의 번호를 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{next order}}", text: { en: The number of the order, ko: 주문 번호 } }
  hints:
    - { en: "`kubectl logs` shows only the first container, unless you say otherwise.", ko: "`kubectl logs`는 따로 지정하지 않으면 첫 컨테이너만 보여 줍니다." }
    - { en: "Use `-c` or `--all-containers`, and `| grep ERROR`.", ko: "`-c`나 `--all-containers`를 쓰고 `| grep ERROR`를 붙이세요." }
  result:
    en: "`--since`, `--tail` and `-l` narrow a long log down, too."
    ko: "`--since`, `--tail`, `-l`로도 볼 로그를 좁힐 수 있습니다."
  solution: ["kubectl logs {{name}} -c ledger"]
  shortCut: ["kubectl logs {{name}}"]

- id: find-previous-log
  cka: cka-troubleshooting
  number: 28
  lesson: debugging
  step: previous
  teaches: [--previous]
  minutes: 3
  values: { name: *workers, code: { from: 1000, to: 9998 } }
  broken:
    - make: Pod {{name}}
      run: if [ -e /state/tried ]; then echo running; sleep infinity; fi; touch /state/tried; echo fatal error $(({{code}} + 1)); exit 1
      pod.volumes: [{ name: state, emptyDir: {} }]
      container.volumeMounts: [{ name: state, mountPath: /state }]
  title: { en: The log before a crash, ko: 비정상 종료 직전의 로그 }
  text:
    en: "The container of the pod `{{name}}` crashed once, and was restarted. Find out the number of the error that it logged before the crash."
    ko: "파드 `{{name}}`의 컨테이너가 한 번 죽었다가 재시작되었습니다. 죽기 전에 로그에 남긴 오류(error) 번호를 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{next code}}", text: { en: The number of the error, ko: 오류 번호 } }
  hints:
    - { en: Each start of a container has a log of its own., ko: 컨테이너는 시작할 때마다 로그를 새로 씁니다. }
    - { en: "Look for the earlier one in `kubectl logs --help`.", ko: "이전 로그를 보는 방법을 `kubectl logs --help`에서 찾아보세요." }
  result:
    en: The kubelet keeps only the log of the last container that ended.
    ko: kubelet은 바로 전에 끝난 컨테이너의 로그만 남겨 둡니다.
  solution: ["kubectl logs {{name}} --previous"]
  shortCut: ["kubectl get pod {{name}}"]

- id: find-hungry-pod
  cka: cka-troubleshooting
  number: 29
  lesson: requests
  step: enough
  teaches: [kubectl top pods, --sort-by=memory]
  minutes: 2
  values: { a: &two { from: 10, to: 99 }, b: *two, c: *two, d: *two, e: *two }
  start:
    - &load { make: "Pod load-{{a}}1", metadata.labels: { tier: batch }, container.image: polinux/stress, container.command: [stress, --vm, "1", --vm-bytes, 8M, --vm-hang, "0"] }
    - { <<: *load, make: "Pod load-{{b}}3", container.command.4: 12M }
    - { <<: *load, make: "Pod load-{{c}}4", container.command.4: 30M }
    - { <<: *load, make: "Pod load-{{d}}6", container.command.4: 4M }
    - { <<: *load, make: "Pod load-{{e}}8", container.command.4: 45M, metadata.labels: { tier: cache } }
  title: { en: Who uses the memory?, ko: 메모리는 누가 쓰고 있을까 }
  text:
    en: "Find out which of the pods with the label `tier=batch` uses the most memory."
    ko: "레이블이 `tier=batch`인 파드 중에서 메모리를 가장 많이 쓰는 파드를 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "load-{{c}}4", text: { en: "The pod's name", ko: 파드 이름 } }
  hints:
    - { en: "`kubectl top` shows what is used. New pods take some seconds to appear there.", ko: "사용량은 `kubectl top`에 나옵니다. 새 파드는 조금 지나야 보입니다." }
    - { en: "`kubectl top pods` takes `-l` and `--sort-by`.", ko: "`kubectl top pods`에는 `-l`과 `--sort-by`를 붙일 수 있습니다." }
  result:
    en: "`top` shows use, while the scheduler counts only requests."
    ko: "`top`은 실제 사용량을 보여 주지만 스케줄러는 요청만 셉니다."
  solution: [kubectl top pods -l tier=batch --sort-by=memory]
  shortCut: [kubectl get pods]

- id: debug-container
  number: 30
  lesson: debugging
  step: inside
  teaches: [kubectl debug, --target, sleep 600]
  minutes: 3
  values: { name: [vault, sealed, silent], main: [server, engine, core] }
  start:
    - { make: "Pod {{name}}", container.name: "{{main}}", container.image: "registry.k8s.io/pause:3.9" }
  title: { en: A pod without a shell, ko: 셸이 없는 파드 }
  text:
    en: "The pod `{{name}}` has no shell. Without replacing it, add a `busybox` container for debugging, which can see the processes of the container `{{main}}`. It has to keep running."
    ko: "파드 `{{name}}`에는 셸이 없습니다. 파드를 새로 만들지 말고, `{{main}}` 컨테이너의 프로세스를 볼 수 있는 디버깅용 `busybox` 컨테이너를 추가하세요. 이 컨테이너는 계속 실행 중이어야 합니다."
  checks:
    - id: added
      cel: object.spec.ephemeralContainers.exists(c, c.image.contains('busybox') && c.targetContainerName == '{{main}}')
      of: pods/{{name}}
      text: { en: "A busybox is in the pod, and sees `{{main}}`", ko: "busybox가 파드에 있고 `{{main}}`을(를) 볼 수 있습니다" }
    # A command that ends at once is running for a moment too, so the status alone is not enough.
    - id: running
      after: added
      cel: >-
        object.spec.ephemeralContainers.exists(c, c.image.contains('busybox') && c.targetContainerName == '{{main}}'
        && object.status.ephemeralContainerStatuses.exists(s, s.name == c.name && has(s.state.running))
        && !(c.?command.orValue([]) + c.?args.orValue([])).join(' ').matches(c.?stdin.orValue(false)
        ? r'^(true|ps|ls|echo)\b' : r'^(\S*/)?(sh( -c)? ?)?((true|ps|ls|echo|exit)\b[^;&|\n]*)?$'))
      of: pods/{{name}}
      text: { en: It keeps running, ko: 계속 실행 중입니다 }
  hints:
    - { en: "`kubectl debug` adds an ephemeral container. It can't be changed later: after a mistake, add another.", ko: "`kubectl debug`는 임시 컨테이너를 추가합니다. 나중에 고칠 수 없으니 틀렸다면 하나 더 추가하세요." }
    - { en: "It needs `--image`, `--target`, and a command that lasts, such as `sleep 600`.", ko: "`--image`와 `--target`, 그리고 `sleep 600`처럼 오래 실행되는 명령이 필요합니다." }
  result:
    en: "With `-it` and `sh` you would be inside at once, and `ps` would show the app."
    ko: "`-it`와 `sh`를 쓰면 바로 안으로 들어가고, `ps`에 앱이 보입니다."
  solution: ["kubectl debug {{name}} --image=busybox --target={{main}} -- sleep 600"]
  otherSolution: ["kubectl debug {{name}} --image=busybox:1.36 -c torch --target={{main}} -- sh -c 'ps; sleep 600'"]
  shortCut: ["kubectl debug {{name}} --image=busybox --target={{main}}"]

- id: stop-the-crashes
  number: 31
  lesson: configuration
  step: why-configmaps
  teaches: [kubectl set env]
  minutes: 3
  values: { name: *workers, variable: [QUEUE, REGION, CHANNEL], value: [north, south, main] }
  broken:
    - make: Deployment {{name}}
      run: if [ "${{variable}}" != {{value}} ]; then echo "set the environment variable {{variable}} to {{value}}"; exit 2; fi; echo working; sleep infinity
  title: { en: Why does it crash?, ko: 왜 자꾸 죽을까 }
  text:
    en: "The container of the Deployment `{{name}}` keeps exiting. Give it what it asks for, without changing its command."
    ko: "디플로이먼트 `{{name}}`의 컨테이너가 자꾸 종료됩니다. 명령은 바꾸지 말고, 컨테이너가 요구하는 것을 주세요."
  checks:
    - { id: spec, logs: "app={{name}}", contains: working, text: { en: The app works, ko: 앱이 동작합니다 } }
    - *rolledOut
  keeps:
    - id: command
      cel: object.spec.template.spec.containers[0].command[2].startsWith('if [ "${{variable}}" != {{value}} ]')
      of: deployments.apps/{{name}}
      text: { en: Leave the command as it is., ko: 명령은 그대로 두세요. }
  hints:
    - { en: "Read `kubectl logs deployment/{{name}}`.", ko: "`kubectl logs deployment/{{name}}`을(를) 읽어 보세요." }
    - { en: "`kubectl set env` changes the template.", ko: "`kubectl set env`로 템플릿을 바꿀 수 있습니다." }
  result:
    en: "`CrashLoopBackOff` only says that the kubelet waits. The cause is in the log."
    ko: "`CrashLoopBackOff`는 kubelet이 기다리는 중이라는 뜻일 뿐입니다. 원인은 로그에 있습니다."
  solution: ["kubectl set env deployment/{{name}} {{variable}}={{value}}"]
  shortCut: [{ edit: "deployment {{name}}", set: { container.command.2: "echo working; sleep infinity" } }]
