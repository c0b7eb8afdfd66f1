- id: role-verb
  number: 59
  title: { en: Wrong verb in a Role, ko: 롤의 잘못된 동사 }
  lesson: rbac
  reason: request-forbidden
  kind: Role
  field: rules.0.verbs.0
  becomes: get
  shortCut: ["kubectl create rolebinding all --clusterrole=admin --serviceaccount={{namespace}}:{{account}}"]
  otherRepair: ["kubectl create rolebinding view --clusterrole=view --serviceaccount={{namespace}}:{{account}}"]
  look: logs
  hint:
    en: "The error names a verb. Compare it with `kubectl describe role {{name}}`."
    ko: "거부 메시지에 동사가 나옵니다. `kubectl describe role {{name}}`과(와) 비교하세요."
  cause:
    en: "The Role allowed `get`, which reads one object by its name. A list needs `list`."
    ko: "롤은 이름으로 오브젝트 하나를 읽는 `get`만 허용했습니다. 목록에는 `list`가 필요합니다."

- id: role-resource
  number: 60
  title: { en: Wrong resource in a Role, ko: 롤의 잘못된 리소스 }
  lesson: rbac
  reason: request-forbidden
  kind: Role
  field: rules.0.resources.0
  becomes: "{{typo was}}"
  shortCut: ["kubectl create rolebinding all --clusterrole=admin --serviceaccount={{namespace}}:{{account}}"]
  look: logs
  hint:
    en: "The error names a resource. Compare it with `kubectl describe role {{name}}`, letter by letter."
    ko: "거부 메시지에 리소스가 나옵니다. `kubectl describe role {{name}}`과(와) 한 글자씩 비교하세요."
  cause:
    en: "The Role named `{{wrong}}` instead of `{{was}}`. The API server does not check the names in a Role."
    ko: "롤에 `{{was}}` 대신 `{{wrong}}`이(가) 적혀 있었습니다. API 서버는 롤에 적힌 이름을 검사하지 않습니다."

- id: role-group
  number: 61
  title: { en: Wrong API group in a Role, ko: 롤의 잘못된 API 그룹 }
  lesson: rbac
  reason: request-forbidden
  kind: Role
  field: rules.0.apiGroups.0
  becomes: v1
  shortCut: ["kubectl create rolebinding all --clusterrole=admin --serviceaccount={{namespace}}:{{account}}"]
  look: logs
  hint:
    en: "The error names an API group. Compare it with `kubectl get role {{name}} -o yaml`."
    ko: "거부 메시지에 API 그룹이 나옵니다. `kubectl get role {{name}} -o yaml`과 비교하세요."
  cause:
    en: "`v1` is a version, not a group. The group of {{resource}} is the empty string."
    ko: "`v1`은 그룹이 아니라 버전입니다. {{resource}}의 그룹은 빈 문자열입니다."

- id: binding-namespace
  number: 62
  title: { en: Wrong namespace in a RoleBinding, ko: 롤바인딩의 잘못된 네임스페이스 }
  lesson: rbac
  reason: request-forbidden
  kind: RoleBinding
  field: subjects.0.namespace
  becomes: staging
  shortCut: ["kubectl create rolebinding all --clusterrole=admin --serviceaccount={{namespace}}:{{account}}"]
  look: logs
  hint:
    en: "The Role is right. Compare the user in the error with `kubectl describe rolebinding {{name}}`."
    ko: "롤은 맞습니다. 거부 메시지의 사용자를 `kubectl describe rolebinding {{name}}`과(와) 비교하세요."
  cause:
    en: "The binding granted the Role to a ServiceAccount in `staging`. One of the same name in another namespace is another user."
    ko: "바인딩이 롤을 `staging`의 서비스어카운트에 주었습니다. 이름이 같아도 네임스페이스가 다르면 다른 사용자입니다."

- id: account-forgotten
  number: 63
  title: { en: ServiceAccount not set, ko: 서비스어카운트 지정 누락 }
  symptoms: { refused: noData }
  lesson: rbac
  reason: request-forbidden
  stage: 8
  kind: Deployment
  field: pod.serviceAccountName
  becomes: null
  repair: ["kubectl set serviceaccount deployment {{name}} {{was}}"]
  shortCut: ["kubectl create rolebinding all --role=reader --serviceaccount={{namespace}}:default"]
  look: logs
  hint:
    en: "As which user does `{{name}}` call the API, and who has the Role?"
    ko: "`{{name}}`은(는) 어느 사용자로 요청하고, 롤은 누가 가지고 있나요?"
  cause:
    en: "The pod named no ServiceAccount, so it ran as `default`. The Role belongs to `{{was}}`."
    ko: "파드에 서비스어카운트를 적지 않아 `default`로 실행되었습니다. 롤은 `{{was}}`에게 있습니다."

- id: account-name
  number: 64
  title: { en: Unknown ServiceAccount, ko: 없는 서비스어카운트 }
  lesson: rbac
  reason: refused
  stage: 1
  kind: Deployment
  field: pod.serviceAccountName
  becomes: "{{typo was}}"
  repair: ["kubectl set serviceaccount deployment {{name}} {{was}}"]
  look: missing
  hint:
    en: "Compare the events of the ReplicaSet with `kubectl get serviceaccounts`."
    ko: "레플리카셋의 이벤트를 `kubectl get serviceaccounts`와 비교하세요."
  cause:
    en: "There is no ServiceAccount `{{wrong}}`, so the API server rejected the pod."
    ko: "서비스어카운트 `{{wrong}}`이(가) 없어서 API 서버가 파드를 거부했습니다."

- id: token-off
  number: 65
  title: { en: Token not mounted, ko: 마운트되지 않은 토큰 }
  lesson: rbac
  reason: crash
  stage: 6
  apps: [board]
  kind: Deployment
  field: pod.automountServiceAccountToken
  isNew: true
  becomes: false
  look: logs
  hint:
    en: "The directory that `{{name}}` can't find holds a pod's token. Look for `Token` in its YAML."
    ko: "`{{name}}`이(가) 찾지 못하는 디렉터리에는 파드의 토큰이 들어 있습니다. YAML에서 `Token`을 찾아보세요."
  cause:
    en: "With `automountServiceAccountToken: false`, a pod gets no token. That suits pods that never call the API server, but this one does."
    ko: "`automountServiceAccountToken: false`이면 파드가 토큰을 받지 못합니다. API 서버에 요청하지 않는 파드에는 알맞지만 이 파드에는 토큰이 필요합니다."
