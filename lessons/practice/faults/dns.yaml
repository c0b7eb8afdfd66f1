- id: host-typo
  number: 32
  title: { en: Typo in a host name, ko: 호스트 이름 오타 }
  symptoms: { refused: noData }
  lesson: expose
  reason: name-unknown
  stage: 8
  apps: [counter]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'reader'
  field: container.env.0.value
  becomes: "{{typo was}}"
  repair: ["kubectl set env deployment/{{name}} -c reader DB_HOST={{was}}"]
  look: logs
  hint:
    en: "Compare the name that `{{name}}` connects to with `kubectl get services`."
    ko: "`{{name}}`이(가) 접속하는 호스트 이름을 `kubectl get services`와 비교하세요."
  cause:
    en: "`DB_HOST` was `{{wrong}}`. DNS knows a Service only by its exact name, `{{was}}`."
    ko: "`DB_HOST`가 `{{wrong}}`(으)로 되어 있었습니다. DNS는 서비스의 정확한 이름 `{{was}}`만 압니다."

- id: host-namespace
  number: 33
  title: { en: Host in another namespace, ko: 다른 네임스페이스의 호스트 }
  symptoms: { refused: noData }
  lesson: namespaces
  reason: name-elsewhere
  stage: 8
  apps: [counter]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'reader'
  field: container.env.0.value
  becomes: "{{was}}.staging.svc.cluster.local"
  repair: ["kubectl set env deployment/{{name}} -c reader DB_HOST={{was}}"]
  otherRepair: ["kubectl set env deployment/{{name}} DB_HOST={{was}}.{{namespace}}.svc"]
  look: logs
  hint:
    en: "The second part of a Service's full DNS name is its namespace. Which one does `{{name}}` use?"
    ko: "서비스의 전체 DNS 이름에서 두 번째 부분은 네임스페이스입니다. `{{name}}`은(는) 어느 네임스페이스를 적었나요?"
  cause:
    en: "`DB_HOST` pointed into the namespace `staging`. The short name `{{was}}` works in whichever namespace the app runs."
    ko: "`DB_HOST`가 `staging` 네임스페이스를 가리켰습니다. 짧은 이름 `{{was}}`은(는) 앱이 어느 네임스페이스에 있든 통합니다."

- id: dns-policy
  number: 34
  title: { en: Wrong DNS policy, ko: 잘못된 DNS 정책 }
  symptoms: { refused: noData }
  lesson: pod-network
  reason: name-dns-policy
  stage: 8
  apps: [board, counter]
  kind: Deployment
  where: size(object.spec.template.spec.containers) == 2
  field: pod.dnsPolicy
  isNew: true
  becomes: Default
  look: logs
  hint:
    en: "The name is right. Which server does `{{name}}` query? Compare its `/etc/resolv.conf` with that of the `visitor` pod, and look for `dns` in its YAML."
    ko: "이름은 맞습니다. `{{name}}`은(는) 그 이름을 어느 서버에서 조회하나요? `/etc/resolv.conf`를 `visitor` 파드의 것과 비교하고, YAML에서 `dns`를 찾아보세요."
  cause:
    en: "`dnsPolicy: Default` is not the default. It means the node's DNS, which knows no Services. The default is `ClusterFirst`."
    ko: "`dnsPolicy: Default`는 기본값이 아닙니다. 서비스를 모르는 노드의 DNS를 쓴다는 뜻입니다. 기본값은 `ClusterFirst`입니다."

- id: upstream-typo
  number: 35
  title: { en: Wrong upstream name, ko: 잘못된 업스트림 이름 }
  lesson: expose
  reason: nginx-upstream
  apps: [shop]
  kind: ConfigMap
  field: data.default\.conf
  replace: http://{{api}}:80
  with: http://{{api}}-service:80
  afterwards: ["kubectl rollout restart deployment/{{web}}"]
  look: logs
  hint:
    en: "nginx can't find a host. Compare the ConfigMap `{{name}}` with `kubectl get services`."
    ko: "nginx가 호스트를 찾지 못합니다. 컨피그맵 `{{name}}`을(를) `kubectl get services`와 비교하세요."
  cause:
    en: "nginx was to pass requests to `{{api}}-service`, but the Service is `{{api}}`. It resolves the name at startup, and exits if that fails."
    ko: "nginx는 요청을 `{{api}}-service`로 넘기게 되어 있었지만 서비스 이름은 `{{api}}`입니다. nginx는 시작할 때 DNS를 조회하고, 실패하면 종료합니다."
