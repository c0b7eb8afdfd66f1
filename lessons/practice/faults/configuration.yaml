- id: configmap-name
  number: 16
  title: { en: Wrong ConfigMap name, ko: 잘못된 컨피그맵 이름 }
  lesson: configuration
  reason: config-missing
  stage: 5
  kind: Deployment
  field: container.env.*.valueFrom.configMapKeyRef.name
  becomes: "{{typo was}}"
  look: events
  hint:
    en: "Compare the name that `{{name}}` refers to with `kubectl get configmaps`."
    ko: "`{{name}}`이(가) 참조하는 이름을 `kubectl get configmaps`와 비교하세요."
  cause:
    en: "A variable was to come from the ConfigMap `{{wrong}}`, but its name is `{{was}}`."
    ko: "환경 변수를 컨피그맵 `{{wrong}}`에서 가져오려 했지만 실제 이름은 `{{was}}`입니다."

- id: configmap-key
  number: 17
  title: { en: Wrong ConfigMap key, ko: 잘못된 컨피그맵 키 }
  lesson: configuration
  reason: config-key
  stage: 5
  kind: Deployment
  field: container.env.*.valueFrom.configMapKeyRef.key
  becomes: "{{upper was}}"
  look: events
  hint:
    en: "The ConfigMap is there. Compare its keys with the one that `{{name}}` refers to."
    ko: "컨피그맵은 있습니다. 그 안의 키를 `{{name}}`이(가) 참조하는 키와 비교하세요."
  cause:
    en: "The key is `{{was}}`, not `{{wrong}}`. Keys are case-sensitive."
    ko: "키는 `{{wrong}}`이(가) 아니라 `{{was}}`입니다. 대소문자를 구분합니다."

- id: secret-name
  number: 18
  title: { en: Wrong Secret name, ko: 잘못된 시크릿 이름 }
  lesson: configuration
  reason: config-missing
  stage: 5
  kind: Deployment
  field: container.env.*.valueFrom.secretKeyRef.name
  becomes: "{{was}}-old"
  look: events
  hint:
    en: "Compare the name that `{{name}}` refers to with `kubectl get secrets`."
    ko: "`{{name}}`이(가) 참조하는 이름을 `kubectl get secrets`와 비교하세요."
  cause:
    en: "A variable was to come from the Secret `{{wrong}}`, but there is only `{{was}}`."
    ko: "환경 변수를 시크릿 `{{wrong}}`에서 가져오려 했지만 `{{was}}`만 있습니다."

- id: secret-key
  number: 19
  title: { en: Wrong Secret key, ko: 잘못된 시크릿 키 }
  lesson: configuration
  reason: config-key
  stage: 5
  kind: Deployment
  field: container.env.*.valueFrom.secretKeyRef.key
  becomes: "{{typo was}}"
  look: events
  hint:
    en: "`kubectl describe secret` shows the keys. Which one does `{{name}}` refer to?"
    ko: "`kubectl describe secret`이 키를 보여 줍니다. `{{name}}`은(는) 어느 키를 참조하나요?"
  cause:
    en: "The Secret has the key `{{was}}`, and the pod referred to `{{wrong}}`."
    ko: "시크릿에 있는 키는 `{{was}}`인데 파드는 `{{wrong}}`을(를) 참조했습니다."

- id: volume-configmap
  number: 20
  title: { en: Volume of a missing ConfigMap, ko: 없는 컨피그맵을 쓰는 볼륨 }
  lesson: configuration
  reason: config-missing
  stage: 3
  kind: Deployment
  field: pod.volumes.*.configMap.name
  becomes: "{{typo was}}"
  look: events
  hint:
    en: "A volume of `{{name}}` can't be set up. Compare it with `kubectl get configmaps`."
    ko: "`{{name}}`의 볼륨을 준비하지 못했습니다. `kubectl get configmaps`와 비교하세요."
  cause:
    en: "The volume named the ConfigMap `{{wrong}}` instead of `{{was}}`. A pod stays in ContainerCreating until all its volumes are there."
    ko: "볼륨에 컨피그맵 이름이 `{{was}}` 대신 `{{wrong}}`(으)로 적혀 있었습니다. 볼륨이 모두 준비될 때까지 파드는 ContainerCreating에 머뭅니다."

- id: mount-path
  number: 21
  title: { en: Wrong mount path, ko: 잘못된 마운트 경로 }
  lesson: configuration
  reason: nginx-unread or not-ready
  stage: 7
  kind: Deployment
  where: object.spec.template.spec.volumes.exists(v, has(v.configMap))
  field: container.volumeMounts.0.mountPath
  replace: /nginx/
  with: /ngnix/
  look: events
  hint:
    en: "Does nginx in `{{name}}` see the files of its ConfigMap? Look where they are mounted."
    ko: "`{{name}}`의 nginx에 컨피그맵의 파일이 보이나요? 어디에 마운트되었는지 보세요."
  cause:
    en: "The ConfigMap was mounted at `{{wrong}}`, where nginx does not look. A mount creates any missing directory, so there was no error."
    ko: "컨피그맵이 nginx가 보지 않는 `{{wrong}}`에 마운트되었습니다. 마운트는 어떤 디렉터리든 만들어 주므로 오류가 나지 않았습니다."

- id: nginx-syntax
  number: 22
  title: { en: Typo in the nginx configuration, ko: nginx 설정 오타 }
  lesson: configuration
  reason: nginx-config
  apps: [shop]
  kind: ConfigMap
  field: data.default\.conf
  replace: proxy_pass
  with: proxy_path
  afterwards: ["kubectl rollout restart deployment/{{web}}"]
  look: logs
  hint:
    en: "nginx names the file and the line. That file comes from the ConfigMap `{{name}}`."
    ko: "nginx가 파일과 줄 번호를 알려 줍니다. 그 파일은 컨피그맵 `{{name}}`에서 옵니다."
  cause:
    en: "The ConfigMap had `proxy_path` instead of `proxy_pass`. Kubernetes does not check what is inside a file."
    ko: "컨피그맵에 `proxy_pass` 대신 `proxy_path`가 적혀 있었습니다. 쿠버네티스는 파일 내용을 검사하지 않습니다."

- id: variable-name
  number: 23
  title: { en: Wrong name of a variable, ko: 잘못된 환경 변수 이름 }
  lesson: configuration
  reason: crash
  stage: 6
  apps: [shop]
  kind: Deployment
  field: container.env.2.name
  becomes: PAYMENT_KEY
  look: logs
  hint:
    en: "The program of `{{name}}` is missing a variable. Compare its name with those in `env`."
    ko: "`{{name}}`의 프로그램에 필요한 환경 변수가 없습니다. 그 이름을 `env`와 비교하세요."
  cause:
    en: "The program reads `{{was}}`, but the pod called the variable `{{wrong}}`."
    ko: "프로그램은 `{{was}}`을(를) 읽는데 파드는 변수 이름을 `{{wrong}}`(으)로 정했습니다."

- id: wrong-password
  number: 24
  title: { en: Password from the wrong key, ko: 다른 키에서 읽은 비밀번호 }
  symptoms: { refused: noData }
  lesson: configuration
  reason: log-repeats
  stage: 8
  apps: [counter]
  kind: Deployment
  field: container.env.1.valueFrom.secretKeyRef.key
  becomes: username
  look: logs
  hint:
    en: "Where does `{{name}}` take its password from, and where does Redis?"
    ko: "`{{name}}`은(는) 비밀번호를 어디서 가져오고, Redis는 어디서 가져오나요?"
  cause:
    en: "`DB_PASSWORD` came from the Secret's key `username`. That key exists, so the pod started."
    ko: "`DB_PASSWORD`를 시크릿의 `username` 키에서 가져왔습니다. 있는 키라서 파드는 문제없이 시작했습니다."

- id: server-as-main
  number: 83
  title: { en: Server block as the main configuration, ko: 서버 블록만 있는 기본 설정 파일 }
  lesson: configuration
  reason: nginx-context
  stage: 6
  apps: [shop]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.volumeMounts.0
  becomes: { name: config, mountPath: /etc/nginx/nginx.conf, subPath: default.conf }
  look: logs
  hint:
    en: "The ConfigMap of `{{name}}` has only a `server` block. Which file does it replace, and where do such blocks belong?"
    ko: "`{{name}}`의 컨피그맵에는 `server` 블록만 있습니다. 지금 어느 파일을 대신하고 있고, 원래는 어디에 있어야 하나요?"
  cause:
    en: "`nginx.conf` needs the blocks `events` and `http`. A file with only a `server` belongs in `/etc/nginx/conf.d`."
    ko: "`nginx.conf`에는 `events`와 `http` 블록이 있어야 합니다. `server` 블록만 있는 파일은 `/etc/nginx/conf.d`에 둡니다."

- id: no-events
  number: 84
  title: { en: Missing events block, ko: 이벤트 블록 누락 }
  lesson: pods
  reason: nginx-events
  stage: 6
  apps: [bank]
  kind: Deployment
  field: container.args.0
  replace: pid; events {} http
  with: pid; http
  look: logs
  hint:
    en: "nginx is missing a section. The script in the `args` of `{{name}}` writes its configuration."
    ko: "nginx 설정에 빠진 섹션이 있습니다. 그 설정은 `{{name}}`의 `args`에 있는 스크립트가 만듭니다."
  cause:
    en: "The main configuration of nginx needs `events {}`, even if that block is empty."
    ko: "nginx의 주 설정 파일에는 비어 있더라도 `events {}` 블록이 있어야 합니다."

- id: nginx-variable
  number: 85
  title: { en: Variable in a configuration file, ko: 설정 파일에 쓴 환경 변수 }
  lesson: configuration
  reason: nginx-variable
  apps: [shop]
  kind: ConfigMap
  field: data.default\.conf
  replace: "http://{{api}}:80"
  with: "http://${API_HOST}:80"
  afterwards: ["kubectl rollout restart deployment/{{web}}"]
  look: logs
  hint:
    en: "The ConfigMap `{{name}}` uses a variable. Who would replace it?"
    ko: "컨피그맵 `{{name}}`에 변수가 쓰였습니다. 이 변수를 누가 값으로 바꿔 주나요?"
  cause:
    en: "Neither Kubernetes nor nginx puts environment variables into a file. The image does so only for files in `/etc/nginx/templates`."
    ko: "쿠버네티스도 nginx도 파일 속의 환경 변수를 값으로 바꾸지 않습니다. 이 이미지는 `/etc/nginx/templates`에 있는 파일만 바꿔 줍니다."

- id: missing-include
  number: 86
  title: { en: Missing included file, ko: 없는 파일을 불러오는 설정 }
  lesson: configuration
  reason: nginx-config
  apps: [shop]
  kind: ConfigMap
  field: data.default\.conf
  replace: proxy_pass
  with: include proxy_params; proxy_pass
  afterwards: ["kubectl rollout restart deployment/{{web}}"]
  look: logs
  hint:
    en: "The ConfigMap `{{name}}` names another file. Does the image have it?"
    ko: "컨피그맵 `{{name}}`이(가) 다른 파일을 불러옵니다. 그 파일이 이미지에 있나요?"
  cause:
    en: "`proxy_params` comes with the nginx package of Debian and Ubuntu, but not with the official image. nginx does not start without an included file."
    ko: "`proxy_params`는 데비안과 우분투의 nginx 패키지에는 있지만 공식 이미지에는 없습니다. `include`한 파일이 없으면 nginx는 시작하지 않습니다."
