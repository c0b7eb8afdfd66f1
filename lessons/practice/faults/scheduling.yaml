- id: node-selector
  number: 51
  title: { en: Node selector matches no node, ko: 맞는 노드가 없는 노드 셀렉터 }
  lesson: scheduler
  reason: pending-selector
  stage: 2
  kind: Deployment
  field: pod.nodeSelector
  isNew: true
  becomes: { "example.com/rack-{{suffix}}": fast }
  nodeLabels: ["example.com/rack-{{suffix}}"]
  otherRepair: ["kubectl label nodes --all --overwrite example.com/rack-{{suffix}}=fast"]
  look: events
  hint:
    en: "Which label does `{{name}}` want its node to have? See `kubectl get nodes --show-labels`."
    ko: "`{{name}}`은(는) 노드에 어떤 레이블을 요구하나요? `kubectl get nodes --show-labels`를 보세요."
  cause:
    en: "The `nodeSelector` required a label that no node has. Giving a node that label works too."
    ko: "`nodeSelector`가 어느 노드에도 없는 레이블을 요구했습니다. 노드에 그 레이블을 붙여도 됩니다."

- id: node-affinity
  number: 52
  title: { en: Inverted node affinity, ko: 조건이 반대인 노드 어피니티 }
  lesson: scheduler
  reason: pending-selector
  stage: 2
  kind: Deployment
  field: pod.affinity
  isNew: true
  becomes:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/os, operator: NotIn, values: [linux] }] }]
  look: events
  hint:
    en: "`describe` does not show affinity. Read it in `kubectl get deployment {{name}} -o yaml`."
    ko: "`describe`에는 어피니티가 나오지 않습니다. `kubectl get deployment {{name}} -o yaml`에서 읽어 보세요."
  cause:
    en: "The node affinity had `NotIn` instead of `In`, and so ruled out every Linux node."
    ko: "노드 어피니티에 `In` 대신 `NotIn`이 적혀 있어서 모든 리눅스 노드가 제외되었습니다."

- id: pod-affinity
  number: 53
  title: { en: Affinity to a missing pod, ko: 없는 파드를 찾는 어피니티 }
  lesson: scheduler
  reason: pending-affinity
  stage: 2
  kind: Deployment
  field: pod.affinity
  isNew: true
  becomes:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: old-cache } } }
  look: events
  hint:
    en: "Beside which pod must `{{name}}` run? Read `affinity` in `kubectl get deployment {{name}} -o yaml`."
    ko: "`{{name}}`은(는) 어느 파드 옆에서 실행되어야 하나요? `kubectl get deployment {{name}} -o yaml`의 `affinity`를 읽어 보세요."
  cause:
    en: "The pod had to run beside a pod with `app=old-cache`, and the app has none."
    ko: "파드가 `app=old-cache` 파드 옆에서만 실행되게 되어 있었는데, 이 앱에는 그런 파드가 없습니다."

- id: scheduler-name
  number: 54
  title: { en: Unknown scheduler, ko: 없는 스케줄러 }
  lesson: scheduler
  reason: pending-scheduler
  stage: 2
  kind: Deployment
  field: pod.schedulerName
  isNew: true
  becomes: batch-scheduler
  look: events
  hint:
    en: "The pod is Pending, and has no event at all. Which scheduler is in charge of it? See the YAML of `{{name}}`."
    ko: "파드가 Pending인데 이벤트가 하나도 없습니다. 어느 스케줄러가 맡고 있나요? `{{name}}`의 YAML을 보세요."
  cause:
    en: "The pod waited for a scheduler called `batch-scheduler`, which does not run. So nobody even tried."
    ko: "파드가 실행 중이지 않은 `batch-scheduler`를 기다렸습니다. 그래서 아무도 배치를 시도하지 않았습니다."
