- id: configmap-as-variables
  number: 32
  lesson: configuration
  step: env
  teaches: [--from-literal, --from=configmap/]
  minutes: 3
  values: { name: &names [web, front, pages, gallery], colour: [teal, amber, coral], size: { from: 10, to: 50 } }
  start: &app [{ make: "Deployment {{name}}" }]
  title: { en: A ConfigMap as variables, ko: 컨피그맵을 환경 변수로 }
  text:
    en: "Create a ConfigMap `{{name}}-settings` with `COLOUR={{colour}}` and `PAGE_SIZE={{size}}`. The Deployment `{{name}}` has to take both from there, as environment variables of the same names."
    ko: "`COLOUR={{colour}}`, `PAGE_SIZE={{size}}` 값을 담은 컨피그맵 `{{name}}-settings`를 만드세요. 디플로이먼트 `{{name}}`이(가) 두 값을 여기에서 같은 이름의 환경 변수로 받아야 합니다."
  checks:
    - id: map
      object: configmaps/{{name}}-settings
      equals: { data.COLOUR: "{{colour}}", data.PAGE_SIZE: "{{size}}" }
      text: { en: The ConfigMap has both values, ko: 컨피그맵에 두 값이 있습니다 }
    - id: spec
      cel: >-
        [object.spec.template.spec.containers[0]].all(c, c.envFrom.exists(e, e.configMapRef.name == '{{name}}-settings')
        || ['COLOUR', 'PAGE_SIZE'].all(key, c.env.exists(e, e.name == key && e.valueFrom.configMapKeyRef.name == '{{name}}-settings')))
      of: deployments.apps/{{name}}
      text: { en: "`{{name}}` refers to it", ko: "`{{name}}`이(가) 컨피그맵을 참조합니다" }
      unmet: { en: "COLOUR or PAGE_SIZE does not come from {{name}}-settings.", ko: "COLOUR나 PAGE_SIZE를 {{name}}-settings에서 가져오지 않습니다." }
    - id: inside
      env: COLOUR
      from: app={{name}}
      is: "{{colour}}"
      text: { en: "Its pod has `COLOUR={{colour}}`", ko: "파드에 `COLOUR={{colour}}` 변수가 있습니다" }
    - id: size
      env: PAGE_SIZE
      from: app={{name}}
      is: "{{string size}}"
      text: { en: "Its pod has `PAGE_SIZE={{size}}`", ko: "파드에 `PAGE_SIZE={{size}}` 변수가 있습니다" }
  hints:
    - { en: "`kubectl create configmap` takes `--from-literal` several times.", ko: "`kubectl create configmap`에는 `--from-literal`을 여러 번 쓸 수 있습니다." }
    - { en: "Use `envFrom`, or `kubectl set env --from`.", ko: "`envFrom`이나 `kubectl set env --from`을 쓰세요." }
  result:
    en: "Variables are read when a container starts. After a change of the ConfigMap, use `kubectl rollout restart`."
    ko: "환경 변수는 컨테이너가 시작할 때 읽습니다. 컨피그맵을 바꾼 뒤에는 `kubectl rollout restart`를 쓰세요."
  solution:
    - &settings kubectl create configmap {{name}}-settings --from-literal=COLOUR={{colour}} --from-literal=PAGE_SIZE={{size}}
    - kubectl set env deployment/{{name}} --from=configmap/{{name}}-settings
  otherSolution:
    - *settings
    - { edit: "deployment {{name}}", set: { container.envFrom: [{ configMapRef: { name: "{{name}}-settings" } }] } }
  shortCut: [*settings, "kubectl set env deployment/{{name}} COLOUR={{colour}} PAGE_SIZE={{size}}"]

- id: configmap-as-file
  cka: cka-scheduling
  number: 33
  lesson: configuration
  step: env
  teaches: [--from-file, volumeMounts]
  minutes: 4
  values: { name: *names, file: [app.ini, site.conf, limits.cfg], folder: [/etc/app, /config, /opt/settings], number: { from: 100, to: 999 } }
  files: { "{{file}}": "visitors={{number}}\n" }
  start: *app
  title: { en: A ConfigMap as a file, ko: 컨피그맵을 파일로 }
  text:
    en: "Put the file `files/{{file}}` into a ConfigMap `{{name}}-files`. Mount it, so that the Deployment `{{name}}` finds it at `{{folder}}/{{file}}`."
    ko: "`files/{{file}}` 파일을 컨피그맵 `{{name}}-files`에 담으세요. 디플로이먼트 `{{name}}`이(가) 이 파일을 `{{folder}}/{{file}}`에서 읽을 수 있게 마운트합니다."
  checks:
    - id: map
      object: configmaps/{{name}}-files
      text: { en: "The ConfigMap exists", ko: "컨피그맵이 있습니다" }
    - id: spec
      after: map
      cel: >-
        object.spec.template.spec.volumes.exists(v, v.configMap.name == '{{name}}-files' || v.projected.sources.exists(s, s.configMap.name == '{{name}}-files'))
      of: deployments.apps/{{name}}
      text: { en: The ConfigMap is a volume of the pod, ko: 컨피그맵이 파드의 볼륨입니다 }
      unmet: { en: "No volume of the template names {{name}}-files.", ko: "템플릿에 {{name}}-files를 가리키는 볼륨이 없습니다." }
    - { id: inside, exec: "grep -w visitors={{number}} {{folder}}/{{file}}", from: "app={{name}}", contains: "visitors={{number}}", text: { en: The file is in its place, ko: 파일이 제자리에 있습니다 } }
  hints:
    - { en: "With `--from-file`, the file's name becomes the key.", ko: "`--from-file`을 쓰면 파일 이름이 키가 됩니다." }
    - { en: "`mountPath` is the directory. Each key becomes a file in it.", ko: "`mountPath`는 디렉터리이고, 키마다 그 안의 파일이 됩니다." }
  result:
    en: "Such a file follows changes of the ConfigMap, unless it is mounted with `subPath`."
    ko: "`subPath`로 마운트하지 않았다면 이 파일은 컨피그맵이 바뀔 때 함께 바뀝니다."
  solution:
    - &fromFile kubectl create configmap {{name}}-files --from-file=files/{{file}}
    - edit: deployment {{name}}
      set:
        pod.volumes: &files [{ name: files, configMap: { name: "{{name}}-files" } }]
        container.volumeMounts: [{ name: files, mountPath: "{{folder}}" }]
  otherSolution:
    - *fromFile
    - { edit: "deployment {{name}}", set: { pod.volumes: *files, container.volumeMounts: [{ name: files, mountPath: "{{folder}}/{{file}}", subPath: "{{file}}" }] } }
  shortCut:
    - *fromFile
    - { edit: "deployment {{name}}", set: { pod.volumes: *files, container.volumeMounts: [{ name: files, mountPath: "{{folder}}/{{file}}" }] } }

- id: secret-as-variable
  cka: cka-scheduling
  number: 34
  lesson: configuration
  step: complete
  teaches: [secretKeyRef]
  minutes: 3
  values: { name: *names, word: &words [otter, maple, comet, pearl], number: { from: 100, to: 999 }, variable: [DB_PASSWORD, STORE_PASS, LOGIN_KEY] }
  start: *app
  title: { en: A password from a Secret, ko: 시크릿으로 비밀번호 전달하기 }
  text:
    en: "Create a Secret `{{name}}-login` whose key `password` is `{{word}}{{number}}`. The Deployment `{{name}}` has to take it from there, as the environment variable `{{variable}}`."
    ko: "`password` 키의 값이 `{{word}}{{number}}`인 시크릿 `{{name}}-login`을 만드세요. 디플로이먼트 `{{name}}`이(가) 이 값을 시크릿에서 환경 변수 `{{variable}}`(으)로 받아야 합니다."
  checks:
    - id: secret
      object: secrets/{{name}}-login
      has: [data.password]
      text: { en: "The Secret has the key `password`", ko: "시크릿에 `password` 키가 있습니다" }
    - id: spec
      after: secret
      cel: >-
        object.spec.template.spec.containers[0].env.exists(e, e.name == '{{variable}}'
        && e.valueFrom.secretKeyRef.name == '{{name}}-login' && e.valueFrom.secretKeyRef.key == 'password')
      of: deployments.apps/{{name}}
      text: { en: The variable refers to this key, ko: 변수가 시크릿의 이 키를 참조합니다 }
      unmet: { en: "The template has no variable {{variable}}, or it has another source.", ko: "템플릿에 {{variable}} 변수가 없거나 값을 다른 곳에서 가져옵니다." }
    - id: inside
      env: "{{variable}}"
      from: app={{name}}
      is: "{{word}}{{number}}"
      text: { en: "The pod has the password", ko: "파드가 비밀번호를 받았습니다" }
    - id: stored
      after: inside
      env: "{{variable}}"
      from: app={{name}}
      sameAs: secrets/{{name}}-login
      key: password
      text: { en: "The Secret has the same value", ko: "시크릿에도 같은 값이 있습니다" }
  hints:
    - { en: "`kubectl create secret generic` encodes the value for you.", ko: "`kubectl create secret generic`은 값을 알아서 인코딩합니다." }
    - { en: "An item of `env` can have `valueFrom.secretKeyRef`, with `name` and `key`.", ko: "`env`의 항목에 `valueFrom.secretKeyRef`를 쓰고 `name`과 `key`를 적으세요." }
  result:
    en: "The Deployment now shows only where the password is. Reading it takes permission to read Secrets, or to exec into the pod."
    ko: 이제 디플로이먼트에는 비밀번호가 있는 곳만 보입니다. 값을 읽으려면 시크릿을 읽거나 파드에 들어갈 권한이 필요합니다.
  solution:
    - &login kubectl create secret generic {{name}}-login --from-literal=password={{word}}{{number}}
    - &refer { edit: "deployment {{name}}", set: { container.env: [{ name: "{{variable}}", valueFrom: { secretKeyRef: { name: "{{name}}-login", key: password } } }] } }
  otherSolution: [*refer, { apply: { make: "Secret {{name}}-login", stringData.password: "{{word}}{{number}}" } }]
  shortCut: [*login, "kubectl set env deployment/{{name}} {{variable}}={{word}}{{number}}"]

- id: secret-as-file
  number: 35
  lesson: configuration
  step: why-secrets
  teaches: [secretName, items]
  minutes: 4
  values: { name: *names, word: *words, folder: [/etc/keys, /run/keys, /opt/keys] }
  start:
    - { make: Secret keys, stringData: { public: "open-{{word}}", signing: "closed-{{word}}" } }
    - { make: "Deployment {{name}}" }
  title: { en: Mount one key of a Secret, ko: 시크릿의 키 하나만 마운트하기 }
  text:
    en: "The Secret `keys` has two keys. Mount only `public` in the Deployment `{{name}}`, as the file `{{folder}}/key.txt`. The pod must not get the other one."
    ko: "시크릿 `keys`에는 키가 둘 있습니다. 그중 `public`만 디플로이먼트 `{{name}}`에 `{{folder}}/key.txt` 파일로 마운트하세요. 다른 키는 파드에 보이면 안 됩니다."
  checks:
    - id: spec
      cel: object.spec.template.spec.volumes.exists(v, v.secret.secretName == 'keys' || v.projected.sources.exists(s, s.secret.name == 'keys'))
      of: deployments.apps/{{name}}
      text: { en: The Secret is a volume of the pod, ko: 시크릿이 파드의 볼륨입니다 }
      unmet: { en: "No volume of the template names the Secret keys.", ko: "템플릿에 시크릿 keys를 가리키는 볼륨이 없습니다." }
    - id: inside
      exec: "! cat {{folder}}/* | grep -q closed- && cat {{folder}}/key.txt"
      from: app={{name}}
      contains: open-{{word}}
      text: { en: "Only this key is in `{{folder}}`", ko: "`{{folder}}`에 이 키만 있습니다" }
      unmet: { en: "In the running pod, key.txt does not have this key, or the other key is there too.", ko: "실행 중인 파드의 key.txt에 이 키가 없거나, 다른 키도 함께 있습니다." }
  keeps:
    - { id: both, object: secrets/keys, has: [data.public, data.signing], text: { en: Leave both keys in the Secret., ko: 시크릿의 두 키는 그대로 두세요. } }
    - id: hidden
      cel: >-
        [object.spec.template.spec].all(p, (p.containers + p.?initContainers.orValue([])).all(c,
        !c.?envFrom.orValue([]).exists(e, has(e.secretRef) && e.secretRef.name == 'keys')
        && !c.?env.orValue([]).exists(e, e.?valueFrom.?secretKeyRef.?key.orValue('') == 'signing')
        && c.?volumeMounts.orValue([]).all(m, p.volumes.filter(v, v.name == m.name).all(v,
        ([v] + v.?projected.?sources.orValue([])).filter(s, has(s.secret)).all(s,
        s.secret.?items.orValue([{'key': 'signing', 'path': 'signing'}]).all(i,
        i.key != 'signing' || has(m.subPath) && !i.path.startsWith(m.subPath)))))))
      of: deployments.apps/{{name}}
      text: { en: "The pod must not get `signing`, in any directory or variable.", ko: "`signing`은 어느 디렉터리나 환경 변수로도 파드에 주면 안 됩니다." }
  hints:
    - { en: "Read `kubectl explain pod.spec.volumes.secret`.", ko: "`kubectl explain pod.spec.volumes.secret`을 읽어 보세요." }
    - { en: "`items` chooses keys, and gives each a `path`.", ko: "`items`로 키를 고르고 키마다 `path`를 정합니다." }
  result:
    en: "Without `items`, every key becomes a file."
    ko: "`items`가 없으면 모든 키가 파일이 됩니다."
  solution:
    - edit: deployment {{name}}
      set:
        pod.volumes: [{ name: keys, secret: { secretName: keys, items: [{ key: public, path: key.txt }] } }]
        container.volumeMounts: [{ name: keys, mountPath: "{{folder}}" }]
  otherSolution:
    - edit: deployment {{name}}
      set:
        pod.volumes: [{ name: keys, secret: { secretName: keys } }]
        container.volumeMounts: [{ name: keys, mountPath: "{{folder}}/key.txt", subPath: public }]
  shortCut:
    - edit: deployment {{name}}
      set:
        pod.volumes:
          - { name: keys, secret: { secretName: keys, items: [{ key: public, path: key.txt }] } }
          - { name: whole, secret: { secretName: keys } }
        container.volumeMounts: [{ name: keys, mountPath: "{{folder}}" }, { name: whole, mountPath: /mnt/whole }]

- id: find-secret-value
  number: 36
  lesson: configuration
  step: write
  teaches: [printenv]
  minutes: 3
  values: { name: *names, a: &pin { from: 100000, to: 999999 }, b: *pin, c: *pin, used: [east, west, main] }
  start:
    - { make: Secret login, stringData: { pin: "{{string a}}" } }
    - { make: "Secret login-{{used}}", stringData: { pin: "{{string b}}", code: "{{string c}}" } }
    - { make: "Deployment {{name}}", container.env: [{ name: PIN, valueFrom: { secretKeyRef: { name: "login-{{used}}", key: code } } }] }
  title: { en: Encoded is not encrypted, ko: 인코딩은 암호화가 아닙니다 }
  text:
    en: "The Deployment `{{name}}` gets the environment variable `PIN` from a Secret. Find out its value, in plain text."
    ko: "디플로이먼트 `{{name}}`은(는) 환경 변수 `PIN`을 시크릿에서 받습니다. 그 값을 평문으로 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{c}}", text: { en: "The value of `PIN`", ko: "`PIN`의 값" } }
  hints:
    - { en: "`kubectl describe deployment {{name}}` names the Secret and the key.", ko: "`kubectl describe deployment {{name}}`에 시크릿과 키의 이름이 나옵니다." }
    - { en: "Decode the value with `base64 -d`, or run `printenv` in the pod.", ko: "값을 `base64 -d`로 디코딩하거나 파드에서 `printenv`를 실행하세요." }
  result:
    en: Whoever may read a Secret, or exec into a pod that uses it, has the value.
    ko: 시크릿을 읽거나 그것을 쓰는 파드에 들어갈 수 있으면 누구나 값을 알 수 있습니다.
  solution: ["kubectl exec deployment/{{name}} -- printenv PIN"]
  otherSolution: ["kubectl get secret login-{{used}} -o go-template='{{ .data.code | base64decode }}'"]
  shortCut: [kubectl get secrets -o yaml]

- id: requests-and-limits
  cka: cka-scheduling
  number: 37
  lesson: requests
  step: enough
  teaches: [kubectl set resources, --limits]
  minutes: 2
  values: { name: *names, cpu: [10, 20, 50], memory: [16, 24, 32], limit: [64, 96, 128] }
  start: *app
  title: { en: Container resources, ko: 컨테이너 리소스 지정하기 }
  text:
    en: "The container of the Deployment `{{name}}` needs {{cpu}}m of CPU and {{memory}}Mi of memory, and may use at most {{limit}}Mi of memory. Say so in its template."
    ko: "디플로이먼트 `{{name}}`의 컨테이너에는 CPU {{cpu}}m과 메모리 {{memory}}Mi가 필요하고, 메모리는 {{limit}}Mi까지만 쓸 수 있습니다. 이를 템플릿에 적으세요."
  checks:
    - id: cpu
      cel: >-
        [object.spec.template.spec.containers[0].resources].all(r,
        quantity(r.?requests.?cpu.hasValue() ? r.requests.cpu : r.limits.cpu).compareTo(quantity('{{cpu}}m')) == 0)
      of: deployments.apps/{{name}}
      text: { en: "The amount of CPU is set", ko: "CPU 값이 맞게 들어 있습니다" }
      unmet: { en: "The template reserves no CPU, or another amount than {{cpu}}m.", ko: "템플릿이 CPU를 예약하지 않거나, 그 양이 {{cpu}}m이 아닙니다." }
    - id: spec
      after: cpu
      object: deployments.apps/{{name}}
      equals:
        spec.template.spec.containers.0.resources.requests.memory: "{{memory}}Mi"
        spec.template.spec.containers.0.resources.limits.memory: "{{limit}}Mi"
      text: { en: "Both amounts of memory are set", ko: "메모리의 두 값이 맞게 들어 있습니다" }
    - &rolledOut
      id: ready
      after: spec
      cel: >-
        object.spec.replicas > 0 && object.status.observedGeneration == object.metadata.generation && [object.status.replicas,
        object.status.updatedReplicas, object.status.readyReplicas].all(n, n == object.spec.replicas)
      of: deployments.apps/{{name}}
      text: { en: All pods are up to date and ready, ko: 모든 파드가 최신이고 준비되었습니다 }
      unmet: { en: "Some pods are missing, old or not ready. See kubectl get pods.", ko: "파드가 모자라거나, 예전 것이거나, 준비되지 않았습니다. kubectl get pods로 확인하세요." }
  hints:
    - { en: What it needs is a request. The most that it may use is a limit., ko: "필요한 양은 요청이고, 쓸 수 있는 최대량은 제한입니다." }
    - { en: "`kubectl set resources` has `--requests` and `--limits`. `M` is not `Mi`.", ko: "`kubectl set resources`에 `--requests`와 `--limits`가 있습니다. `M`과 `Mi`는 다릅니다." }
  result:
    en: The scheduler reserves the requests. Above its memory limit, a container is killed.
    ko: 스케줄러는 요청만큼 리소스를 예약합니다. 메모리 제한을 넘은 컨테이너는 강제로 종료됩니다.
  solution: ["kubectl set resources deployment {{name}} --requests=cpu={{cpu}}m,memory={{memory}}Mi --limits=memory={{limit}}Mi"]
  otherSolution:
    - { edit: "deployment {{name}}", set: { container.resources: { requests: { memory: "{{memory}}Mi" }, limits: { cpu: "0.0{{cpu}}", memory: "{{limit}}Mi" } } } }
  shortCut: ["kubectl set resources deployment {{name}} --requests=cpu={{cpu}}m,memory={{memory}}M --limits=memory={{limit}}M"]

- id: make-quota
  number: 38
  lesson: admission
  step: quota
  teaches: [kubectl create quota, requests.cpu, limits.memory]
  minutes: 2
  values: { name: [budget, share, ceiling], pods: { from: 4, to: 9 }, cpu: [1, 2], memory: [1, 2, 3] }
  title: { en: A quota for the namespace, ko: 네임스페이스의 리소스쿼터 }
  text:
    en: "Create a ResourceQuota `{{name}}`. This namespace may have {{pods}} pods, whose CPU requests add up to at most {{cpu}}, and whose memory limits to at most {{memory}}Gi."
    ko: "리소스쿼터 `{{name}}`을(를) 만드세요. 이 네임스페이스에는 파드를 {{pods}}개까지 둘 수 있고, CPU 요청의 합은 {{cpu}}, 메모리 제한의 합은 {{memory}}Gi까지입니다."
  checks:
    - id: scope
      cel: "!has(object.spec.scopes) && !has(object.spec.scopeSelector)"
      of: resourcequotas/{{name}}
      text: { en: "The quota counts all pods of the namespace", ko: "쿼터가 네임스페이스의 모든 파드에 적용됩니다" }
    - id: pods
      after: scope
      cel: "['pods', 'count/pods'].exists(key, object.spec.hard[key] == '{{pods}}')"
      of: resourcequotas/{{name}}
      text: { en: It limits the pods, ko: 파드 수를 제한합니다 }
      unmet: { en: "The number of pods has no limit, or another one than {{pods}}.", ko: "파드 수 제한이 없거나 {{pods}}개가 아닙니다." }
    - id: amounts
      after: scope
      cel: >-
        ['cpu', 'requests.cpu'].exists(key, quantity(object.spec.hard[key]).compareTo(quantity('{{cpu}}')) == 0)
        && quantity(object.spec.hard['limits.memory']).compareTo(quantity('{{memory}}Gi')) == 0
      of: resourcequotas/{{name}}
      text: { en: It limits CPU requests and memory limits, ko: CPU 요청과 메모리 제한의 총량을 정합니다 }
      unmet: { en: "One of the two sums is missing, or has another amount or unit.", ko: "두 합계 중 하나가 없거나, 값이나 단위가 다릅니다." }
  hints:
    - { en: "See `kubectl create quota --help`.", ko: "`kubectl create quota --help`를 보세요." }
    - { en: "The keys are `pods`, `requests.cpu` and `limits.memory`.", ko: "키는 `pods`, `requests.cpu`, `limits.memory`입니다." }
  result:
    en: From now on, a pod without a CPU request or a memory limit is rejected here.
    ko: 이제 이곳에서는 CPU 요청이나 메모리 제한이 없는 파드가 거부됩니다.
  solution: ["kubectl create quota {{name}} --hard=pods={{pods}},requests.cpu={{cpu}},limits.memory={{memory}}Gi"]
  otherSolution: ["kubectl create quota {{name}} --hard=count/pods={{pods}},cpu={{cpu}}000m,limits.memory={{memory}}Gi"]
  shortCut: ["kubectl create quota {{name}} --hard=pods={{pods}},cpu={{cpu}},memory={{memory}}Gi"]

- id: default-limits
  number: 39
  lesson: admission
  step: defaults
  teaches: [LimitRange, defaultRequest, kubectl rollout restart]
  minutes: 4
  values: { name: *names, request: [16, 24, 32], limit: [64, 96, 128] }
  start: *app
  title: { en: Default requests and limits, ko: 요청과 제한의 기본값 }
  text:
    en: "Containers in this namespace that specify no resources should get a memory request of {{request}}Mi and a memory limit of {{limit}}Mi. Arrange this. Then see to it that the pod of `{{name}}` has them, without writing them into its template."
    ko: "이 네임스페이스에서 아무것도 적지 않은 컨테이너는 메모리 요청 {{request}}Mi, 메모리 제한 {{limit}}Mi를 받게 하세요. 그런 다음 템플릿에 직접 적지 않고도 `{{name}}`의 파드가 이 값을 갖게 하세요."
  checks:
    - id: range
      cel: >-
        objects.exists(r, r.spec.limits.exists(l, quantity(l.defaultRequest.memory).compareTo(quantity('{{request}}Mi')) == 0))
        && objects.exists(r, r.spec.limits.exists(l, quantity(l.default.memory).compareTo(quantity('{{limit}}Mi')) == 0))
      of: limitranges
      text: { en: "The namespace has these defaults", ko: "네임스페이스에 이 기본값이 있습니다" }
      unmet: { en: "The default request is not {{request}}Mi, or the default limit is not {{limit}}Mi.", ko: "기본 요청이 {{request}}Mi가 아니거나 기본 제한이 {{limit}}Mi가 아닙니다." }
    - id: pod
      cel: >-
        objects.exists(p, [p.spec.containers[0].resources].all(r, quantity(r.requests.memory).compareTo(quantity('{{request}}Mi')) == 0
        && quantity(r.limits.memory).compareTo(quantity('{{limit}}Mi')) == 0) && 'kubernetes.io/limit-ranger' in p.metadata.annotations)
      of: pods -l app={{name}}
      text: { en: "The pod of `{{name}}` got both", ko: "`{{name}}`의 파드가 두 값을 받았습니다" }
      unmet: { en: "No pod got these amounts when it was created.", ko: "만들어질 때 이 값을 받은 파드가 없습니다." }
  keeps:
    - id: template
      cel: object.spec.template.spec.containers.all(c, !c.?resources.?requests.?memory.hasValue() && !c.?resources.?limits.?memory.hasValue())
      of: deployments.apps/{{name}}
      text: { en: "Leave the amounts of memory out of the template.", ko: "메모리 값은 템플릿에 적지 마세요." }
  hints:
    - { en: "Read `kubectl explain limitrange.spec.limits`.", ko: "`kubectl explain limitrange.spec.limits`를 읽어 보세요." }
    - { en: "`default` is the limit, and `defaultRequest` the request. Only new pods get them.", ko: "`default`는 제한, `defaultRequest`는 요청입니다. 새로 만드는 파드에만 적용됩니다." }
  result:
    en: Admission control adds the values when a pod is created. It never changes pods that are there.
    ko: 어드미션 컨트롤은 파드를 만들 때 값을 넣습니다. 이미 있는 파드는 바꾸지 않습니다.
  solution:
    - &range { apply: { make: LimitRange defaults, spec.limits: [{ type: Container, default: { memory: "{{limit}}Mi" }, defaultRequest: { memory: "{{request}}Mi" } }] } }
    - kubectl rollout restart deployment {{name}}
  otherSolution: [*range, "kubectl delete pods -l app={{name}}"]
  shortCut: [*range]

- id: own-account
  number: 40
  lesson: rbac
  step: identity
  teaches: [serviceAccountName, automountServiceAccountToken]
  minutes: 3
  values: { name: *names, account: &accounts [robot, runner, helper, courier] }
  start: *app
  title: { en: A ServiceAccount without a token, ko: 토큰 없는 서비스어카운트 }
  text:
    en: "Let the Deployment `{{name}}` run as a new ServiceAccount `{{account}}`. It never calls the API server, so its pods must not have a token mounted."
    ko: "디플로이먼트 `{{name}}`이(가) 새 서비스어카운트 `{{account}}`(으)로 실행되게 하세요. 이 앱은 API 서버에 요청하지 않으므로 파드에 토큰이 마운트되면 안 됩니다."
  checks:
    - id: account
      object: serviceaccounts/{{account}}
      text: { en: "The ServiceAccount exists", ko: "서비스어카운트가 있습니다" }
    - { id: spec, after: account, object: "deployments.apps/{{name}}", equals: { spec.template.spec.serviceAccountName: "{{account}}" }, text: { en: "`{{name}}` uses the ServiceAccount", ko: "`{{name}}`이(가) 그 서비스어카운트를 씁니다" } }
    - id: token
      cel: >-
        size(objects) > 0 && objects.all(p, p.spec.serviceAccountName == '{{account}}'
        && !p.spec.?volumes.orValue([]).exists(v, v.name.startsWith('kube-api-access')))
      of: pods -l app={{name}}
      text: { en: Its pods have no token, ko: 파드에 토큰이 없습니다 }
      unmet: { en: "A pod still has a token or another ServiceAccount, or there is no pod.", ko: "토큰이 있거나 다른 서비스어카운트를 쓰는 파드가 남아 있거나, 파드가 없습니다." }
    - *rolledOut
  hints:
    - { en: "`kubectl set serviceaccount` changes the template.", ko: "`kubectl set serviceaccount`로 템플릿을 바꿉니다." }
    - { en: "`automountServiceAccountToken: false` can be set on the ServiceAccount or the pod. Only new pods follow it.", ko: "`automountServiceAccountToken: false`는 서비스어카운트에도 파드에도 쓸 수 있습니다. 새 파드부터 적용됩니다." }
  result:
    en: If both have the field, that of the pod wins.
    ko: 양쪽에 다 적으면 파드의 값이 우선합니다.
  solution:
    - &account kubectl create serviceaccount {{account}}
    - { edit: "deployment {{name}}", set: { pod.serviceAccountName: "{{account}}", pod.automountServiceAccountToken: false } }
  otherSolution:
    - { apply: { make: "ServiceAccount {{account}}", automountServiceAccountToken: false } }
    - &useAccount kubectl set serviceaccount deployment {{name}} {{account}}
  shortCut: [*account, *useAccount]

- id: least-rights
  cka: cka-architecture
  number: 41
  lesson: rbac
  step: bind
  teaches: [kubectl create rolebinding, --serviceaccount]
  minutes: 3
  values: { account: *accounts, resource: [pods, configmaps, services] }
  start: [{ make: "ServiceAccount {{account}}" }]
  title: { en: Least privilege with RBAC, ko: RBAC 최소 권한 }
  text:
    en: "Allow the ServiceAccount `{{account}}` to `get` and `list` `{{resource}}` in this namespace, and nothing more."
    ko: "서비스어카운트 `{{account}}`이(가) 이 네임스페이스의 `{{resource}}`에 `get`과 `list`만 할 수 있게 하세요. 다른 권한은 주지 않습니다."
  checks:
    - { id: get, access: "get {{resource}}", user: &user "system:serviceaccount:{{namespace}}:{{account}}", text: { en: "It may `get` them", ko: "`get`을 할 수 있습니다" } }
    - { id: list, access: "list {{resource}}", user: *user, text: { en: "It may `list` them", ko: "`list`를 할 수 있습니다" } }
  keeps:
    - { id: watch, after: list, access: "watch {{resource}}", user: *user, allowed: false, text: { en: "Grant only `get` and `list`.", ko: "`get`과 `list`만 허용하세요." } }
    - { id: delete, after: list, access: "delete {{resource}}", user: *user, allowed: false, text: { en: It must not delete., ko: 삭제는 할 수 없어야 합니다. } }
    - { id: create, after: list, access: "create {{resource}}", user: *user, allowed: false, text: { en: It must not create., ko: 생성은 할 수 없어야 합니다. } }
    - { id: update, after: list, access: "update {{resource}}", user: *user, allowed: false, text: { en: It must not update., ko: 수정은 할 수 없어야 합니다. } }
    - { id: others, after: list, access: get secrets, user: *user, allowed: false, text: { en: It must not read other resources., ko: 다른 리소스는 읽을 수 없어야 합니다. } }
    - { id: elsewhere, after: list, access: "list {{resource}}", namespace: default, user: *user, allowed: false, text: { en: The permissions are only for this namespace., ko: 권한은 이 네임스페이스에만 주세요. } }
    - { id: workloads, after: list, access: list deployments.apps, user: *user, allowed: false, text: { en: It must not list Deployments., ko: 디플로이먼트의 목록은 볼 수 없어야 합니다. } }
    - &narrow
      id: narrow
      after: list
      cel: >-
        objects.filter(b, b.?subjects.orValue([]).exists(s, s.kind == 'Group' || s.name.endsWith('{{account}}'))).all(b,
        others.filter(o, o.metadata.name == b.roleRef.name && has(o.metadata.namespace) == (b.roleRef.kind == 'Role')).all(o,
        o.rules.all(r, r.apiGroups == [''] && r.resources == ['{{resource}}'] && r.verbs.all(verb, verb in ['get', 'list']))))
      of: rolebindings.rbac.authorization.k8s.io
      with: roles.rbac.authorization.k8s.io
      text: { en: "Each of its Roles may name only `get` and `list` of `{{resource}}`.", ko: "연결된 롤에는 `{{resource}}`의 `get`과 `list`만 적으세요." }
    - <<: *narrow
      id: narrow-cluster-role
      with: clusterroles.rbac.authorization.k8s.io
      text: { en: It has a ClusterRole with more permissions., ko: 권한이 더 많은 클러스터롤이 연결되어 있습니다. }
    - id: cluster-wide
      after: list
      cel: >-
        objects.all(b, b.?subjects.orValue([]).all(s, s.?namespace.orValue('') != '{{namespace}}' && !s.name.contains(':{{namespace}}')))
      of: clusterrolebindings.rbac.authorization.k8s.io
      text: { en: A ClusterRoleBinding grants permissions in all namespaces., ko: 클러스터롤바인딩은 모든 네임스페이스의 권한을 줍니다. }
    - { id: alone, after: list, access: "list {{resource}}", user: "system:serviceaccount:{{namespace}}:default", allowed: false, text: { en: "Grant the permissions only to `{{account}}`.", ko: "권한은 `{{account}}`에만 주세요." } }
  hints:
    - { en: "A Role lists permissions, and a RoleBinding grants them.", ko: 롤에 권한을 적고 롤바인딩으로 줍니다. }
    - { en: "`kubectl create rolebinding` takes `--serviceaccount=NAMESPACE:NAME`.", ko: "`kubectl create rolebinding`에는 `--serviceaccount=네임스페이스:이름`을 줍니다." }
  result:
    en: "Try it with `kubectl auth can-i --list --as=system:serviceaccount:{{namespace}}:{{account}}`."
    ko: "`kubectl auth can-i --list --as=system:serviceaccount:{{namespace}}:{{account}}` 명령으로 확인해 보세요."
  solution:
    - &role kubectl create role reader --verb=get,list --resource={{resource}}
    - &binding kubectl create rolebinding reader --role=reader --serviceaccount={{namespace}}:{{account}}
  otherSolution: [*role, "kubectl create rolebinding mine --role=reader --user=system:serviceaccount:{{namespace}}:{{account}}"]
  shortCut: ["kubectl create role reader --verb=get,list --resource={{resource}},endpoints,deployments", *binding]

- id: not-as-root
  number: 42
  lesson: security-context
  step: read-only
  teaches: [runAsUser, runAsGroup, readOnlyRootFilesystem]
  minutes: 4
  values: { name: &workers [worker, mailer, sorter], user: { from: 1001, to: 1999 }, group: { from: 2001, to: 2999 } }
  start: &worker [{ make: "Deployment {{name}}", run: sleep infinity }]
  title: { en: Not as root, ko: root가 아닌 사용자로 }
  text:
    en: "Let the container of the Deployment `{{name}}` run as the user {{user}} with the primary group {{group}}, on a root file system that is read-only."
    ko: "디플로이먼트 `{{name}}`의 컨테이너가 사용자 {{user}}, 기본 그룹 {{group}}(으)로 실행되게 하세요. 루트 파일 시스템은 읽기 전용이어야 합니다."
  checks:
    - { id: user, exec: 'echo "[$(id -u) $(id -g)]"', from: "app={{name}}", contains: "[{{user}} {{group}}]", text: { en: It has this user and group, ko: 사용자와 그룹이 맞습니다 } }
    - id: spec
      cel: object.spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
      of: deployments.apps/{{name}}
      text: { en: Its root file system is read-only, ko: 루트 파일 시스템이 읽기 전용입니다 }
      unmet: { en: "The template leaves the root file system writable.", ko: "지금 템플릿에서는 루트 파일 시스템에 쓸 수 있습니다." }
    - *rolledOut
  hints:
    - { en: "A pod has a `securityContext`, and each container has one with other fields.", ko: "`securityContext`는 파드에도 컨테이너에도 있고, 쓸 수 있는 필드가 다릅니다." }
    - { en: "Set `runAsUser`, `runAsGroup` and `readOnlyRootFilesystem`. Only a container has the last.", ko: "`runAsUser`, `runAsGroup`, `readOnlyRootFilesystem`을 정하세요. 마지막 것은 컨테이너에만 있습니다." }
  result:
    en: "An app that has to write then gets an `emptyDir` for it."
    ko: "파일을 써야 하는 앱에는 그 자리에 `emptyDir`을 붙여 줍니다."
  solution:
    - { edit: "deployment {{name}}", set: { container.securityContext: { runAsUser: "{{user}}", runAsGroup: "{{group}}", readOnlyRootFilesystem: true } } }
  otherSolution:
    - { edit: "deployment {{name}}", set: { pod.securityContext: { runAsUser: "{{user}}", runAsGroup: "{{group}}" }, container.securityContext.readOnlyRootFilesystem: true } }
  shortCut:
    - { edit: "deployment {{name}}", set: { pod.securityContext: { runAsUser: "{{user}}", fsGroup: "{{group}}" }, container.securityContext.readOnlyRootFilesystem: true } }

- id: one-capability
  number: 43
  lesson: security-context
  step: capability
  teaches: [capabilities, drop, allowPrivilegeEscalation]
  minutes: 3
  values: { name: *workers, capability: [NET_BIND_SERVICE, CHOWN, NET_RAW, SYS_TIME] }
  start: *worker
  title: { en: One capability, ko: 캐퍼빌리티 하나만 }
  text:
    en: "The container of the Deployment `{{name}}` needs the Linux capability `{{capability}}`, and no other. Take all others away, and forbid privilege escalation."
    ko: "디플로이먼트 `{{name}}`의 컨테이너에는 리눅스 캐퍼빌리티 중 `{{capability}}`만 필요합니다. 나머지는 모두 빼고, 권한 상승도 금지하세요."
  checks:
    - id: spec
      cel: >-
        [object.spec.template.spec.containers[0].securityContext.capabilities].all(c, c.drop.exists(d, d.upperAscii() == 'ALL')
        && c.add.map(a, a.upperAscii()) == ['{{capability}}'])
      of: deployments.apps/{{name}}
      text: { en: "It has only `{{capability}}`", ko: "`{{capability}}`만 갖습니다" }
      unmet: { en: "The container has other capabilities, or lacks this one.", ko: "컨테이너에 다른 캐퍼빌리티가 남아 있거나 이 캐퍼빌리티가 없습니다." }
    - id: escalation
      cel: object.spec.template.spec.containers[0].securityContext.allowPrivilegeEscalation == false
      of: deployments.apps/{{name}}
      text: { en: It can't gain privileges, ko: 권한을 올릴 수 없습니다 }
      unmet: { en: "The template still allows privilege escalation.", ko: "템플릿이 아직 권한 상승을 허용합니다." }
    - *rolledOut
  hints:
    - { en: "Read `kubectl explain pod.spec.containers.securityContext`.", ko: "`kubectl explain pod.spec.containers.securityContext`를 읽어 보세요." }
    - { en: "`capabilities` has `drop` and `add`. `ALL` stands for all of them.", ko: "`capabilities`에는 `drop`과 `add`가 있습니다. `ALL`은 전부를 뜻합니다." }
  result:
    en: "`add` alone would leave the runtime's usual capabilities in place."
    ko: "`add`만 쓰면 런타임이 기본으로 주는 캐퍼빌리티가 그대로 남습니다."
  solution:
    - { edit: "deployment {{name}}", set: { container.securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL], add: ["{{capability}}"] } } } }
  shortCut:
    - { edit: "deployment {{name}}", set: { container.securityContext: { allowPrivilegeEscalation: false, capabilities: { add: ["{{capability}}"] } } } }

- id: pass-pod-security
  number: 44
  lesson: security-context
  step: enforce
  teaches: [pod-security.kubernetes.io/enforce, seccompProfile, runAsNonRoot]
  minutes: 5
  values: { name: *workers }
  start: *worker
  title: { en: Enforce Pod Security, ko: 파드 시큐리티 적용하기 }
  text:
    en: "Let this namespace, `{{namespace}}`, enforce the Pod Security Standard `restricted`. Change the Deployment `{{name}}`, so that its pods meet it and run."
    ko: "이 네임스페이스(`{{namespace}}`)가 파드 시큐리티 스탠다드 `restricted`를 강제하게 하세요. 디플로이먼트 `{{name}}`의 파드가 이 기준을 지키면서 실행되도록 고치세요."
  checks:
    - id: label
      cel: object.metadata.labels['pod-security.kubernetes.io/enforce'] == 'restricted'
      of: namespaces/{{namespace}}
      text: { en: "The namespace enforces `restricted`", ko: "네임스페이스가 `restricted`를 강제합니다" }
      unmet: { en: "The namespace enforces no standard, or another one.", ko: "네임스페이스가 강제하는 기준이 없거나 다른 기준입니다." }
    - id: spec
      cel: >-
        [object.spec.template.spec].all(p, p.containers.all(c, [c.securityContext].all(s, s.allowPrivilegeEscalation == false && 'ALL' in s.capabilities.drop
        && s.capabilities.?add.orValue([]).all(name, name == 'NET_BIND_SERVICE')
        && (has(s.runAsNonRoot) ? s : p.securityContext).runAsNonRoot && (has(s.seccompProfile) || has(p.securityContext.seccompProfile))
        && [s, p.securityContext].all(x, x.?runAsUser.orValue(1) != 0 && x.?seccompProfile.?type.orValue('') != 'Unconfined')))
        && !p.?hostNetwork.orValue(false) && !p.?hostPID.orValue(false) && !p.?hostIPC.orValue(false)
        && !p.?volumes.orValue([]).exists(v, has(v.hostPath)))
      of: deployments.apps/{{name}}
      text: { en: The template meets the standard, ko: 템플릿이 기준을 지킵니다 }
      unmet: { en: "The standard would reject a pod of this template.", ko: "이 템플릿으로 만든 파드는 기준에 걸려 거부됩니다." }
    - *rolledOut
  hints:
    - { en: "The label is `pod-security.kubernetes.io/enforce`. After it is set, the warning of `kubectl rollout restart` lists what is missing.", ko: "레이블은 `pod-security.kubernetes.io/enforce`입니다. 붙인 뒤 `kubectl rollout restart`를 하면 경고에 빠진 것이 나옵니다." }
    - { en: "busybox runs as root, so `runAsNonRoot` also needs a `runAsUser`.", ko: "busybox는 `root`로 실행되므로 `runAsNonRoot`와 함께 `runAsUser`도 필요합니다." }
  result:
    en: The standard is checked when a pod is created. Pods that run already stay.
    ko: 기준은 파드를 만들 때 검사합니다. 이미 실행 중인 파드는 그대로 남습니다.
  solution:
    - &enforce kubectl label namespace {{namespace}} pod-security.kubernetes.io/enforce=restricted
    - edit: deployment {{name}}
      set:
        container.securityContext: &strict
          { runAsNonRoot: true, runAsUser: 1000, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] }, seccompProfile: { type: RuntimeDefault } }
  otherSolution:
    - edit: deployment {{name}}
      set:
        pod.securityContext: { runAsNonRoot: true, runAsUser: 65534, seccompProfile: { type: RuntimeDefault } }
        container.securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
    - *enforce
  shortCut: [*enforce, { edit: "deployment {{name}}", set: { container.securityContext: { <<: *strict, runAsUser: 0 } } }]

- id: custom-object
  number: 45
  lesson: operators
  step: create
  teaches: [apiVersion]
  minutes: 4
  values: { name: [nightly, weekly, offsite], days: { from: 3, to: 30 }, target: [orders, photos, wiki] }
  resources: ["customresourcedefinitions.apiextensions.k8s.io/backups.{{suffix}}.example.com"]
  start:
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: "backups.{{suffix}}.example.com" }
      spec:
        group: "{{suffix}}.example.com"
        scope: Namespaced
        names: { kind: Backup, plural: backups }
        versions:
          - name: v1beta2
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      source: { type: string, description: The database to save. }
                      retention: { type: object, properties: { days: { type: integer, description: How long a copy is kept. } } }
  broken:
    - { apiVersion: "{{suffix}}.example.com/v1beta2", kind: Backup, metadata: { name: draft } }
  title: { en: Create a custom resource, ko: 커스텀 리소스 만들기 }
  text:
    en: "The API group `{{suffix}}.example.com` has a kind for backups. Create such an object `{{name}}`, which saves the database `{{target}}` and keeps each copy for {{days}} days."
    ko: "API 그룹 `{{suffix}}.example.com`에 백업을 위한 종류가 있습니다. 데이터베이스 `{{target}}`을(를) 저장하고 사본을 {{days}}일 동안 보관하는 오브젝트 `{{name}}`을(를) 만드세요."
  checks:
    - id: made
      object: backups.{{suffix}}.example.com/{{name}}
      equals: { spec.source: "{{target}}", spec.retention.days: "{{days}}" }
      text: { en: "`{{name}}` has these values", ko: "`{{name}}`에 이 값이 들어 있습니다" }
  hints:
    - { en: "`kubectl api-resources --api-group={{suffix}}.example.com` shows the kind and its version.", ko: "`kubectl api-resources --api-group={{suffix}}.example.com`에 종류와 버전이 나옵니다." }
    - { en: "`kubectl explain backups.{{suffix}}.example.com --recursive` shows its fields.", ko: "필드는 `kubectl explain backups.{{suffix}}.example.com --recursive`에 나옵니다." }
  result:
    en: The API server only stores it. An operator would watch such objects and do the work.
    ko: API 서버는 저장만 합니다. 이런 오브젝트를 지켜보다가 실제로 일하는 것은 오퍼레이터입니다.
  solution:
    - apply: &backup { apiVersion: "{{suffix}}.example.com/v1beta2", kind: Backup, metadata: { name: "{{name}}" }, spec: { source: "{{target}}", retention: { days: "{{days}}" } } }
  shortCut: [{ apply: { <<: *backup, spec: { source: "{{target}}" } } }]

- id: find-custom-object
  number: 46
  lesson: operators
  step: discover
  teaches: [kubectl get crds]
  minutes: 3
  values: { kind: [Locker, Cabinet, Drawer], plural: [boxes, shelves, bins], a: { from: 1000, to: 4999 }, b: { from: 5000, to: 9999 } }
  resources: ["customresourcedefinitions.apiextensions.k8s.io/{{plural}}.{{suffix}}.example.org"]
  start:
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: { name: "{{plural}}.{{suffix}}.example.org" }
      spec:
        group: "{{suffix}}.example.org"
        scope: Namespaced
        names: { kind: "{{kind}}", plural: "{{plural}}" }
        versions:
          - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
  broken:
    - { apiVersion: "{{suffix}}.example.org/v1", kind: "{{kind}}", metadata: { name: left }, spec: { team: sales, serial: "{{a}}" } }
    - { apiVersion: "{{suffix}}.example.org/v1", kind: "{{kind}}", metadata: { name: right }, spec: { team: design, serial: "{{b}}" } }
  title: { en: Not in “get all”, ko: “get all”에 없는 것 }
  text:
    en: "This namespace has objects of a kind from the API group `{{suffix}}.example.org`. Find out the `serial` of the one that belongs to the team `design`."
    ko: "이 네임스페이스에 API 그룹 `{{suffix}}.example.org`에 속한 종류의 오브젝트가 있습니다. 그중 `design` 팀의 것에 적힌 `serial`을 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{b}}", text: { en: "The `serial`", ko: "`serial` 값" } }
  hints:
    - { en: "`kubectl get crds` lists the kinds that were added.", ko: "`kubectl get crds`에 추가된 종류가 나옵니다." }
    - { en: "The name of a definition works with `kubectl get`. Add `-o yaml`.", ko: "정의의 이름을 그대로 `kubectl get`에 쓸 수 있습니다. `-o yaml`을 붙이세요." }
  result:
    en: "`kubectl get all` shows only a few kinds. `kubectl api-resources` lists them all."
    ko: "`kubectl get all`은 몇 가지 종류만 보여 줍니다. 전체 목록은 `kubectl api-resources`에 있습니다."
  solution: [kubectl get crds, "kubectl get {{plural}}.{{suffix}}.example.org -o yaml"]
  shortCut: [kubectl get all]
