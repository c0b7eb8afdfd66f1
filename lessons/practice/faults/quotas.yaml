- id: quota-pods
  number: 55
  title: { en: Pod quota used up, ko: 파드 수 쿼터 초과 }
  lesson: admission
  step: twelve
  reason: refused-quota
  kind: ResourceQuota
  field: spec.hard.pods
  becomes: "1"
  afterwards: ["kubectl rollout restart deployment/{{web}}"]
  shortCut: ["kubectl delete resourcequota {{name}}"]
  look: missing
  hint:
    en: "A ReplicaSet says in its events why it makes no pod. Compare Used and Hard in `kubectl describe quota`."
    ko: "레플리카셋은 파드를 만들지 못하는 이유를 이벤트에 남깁니다. `kubectl describe quota`의 Used와 Hard를 비교하세요."
  cause:
    en: "The quota allowed one pod, and `visitor` used it up. A ReplicaSet waits longer after each rejection, and a restart ends the wait."
    ko: "쿼터가 파드를 하나만 허용했고 그 몫은 `visitor` 파드가 썼습니다. 레플리카셋은 거부될 때마다 더 오래 기다리는데, 재시작하면 바로 다시 시도합니다."

- id: quota-request
  number: 56
  title: { en: Request above the quota, ko: 쿼터를 넘는 리소스 요청 }
  lesson: admission
  step: twelve
  reason: refused-quota
  stage: 1
  apps: [bank]
  kind: Deployment
  field: container.resources.requests.cpu
  becomes: "1"
  repair: ["kubectl set resources deployment {{name}} -c {{container}} --requests=cpu=100m"]
  shortCut: ["kubectl delete resourcequota budget"]
  look: missing
  hint:
    en: "Compare what a pod of `{{name}}` requests with `kubectl describe quota`."
    ko: "`{{name}}`의 파드가 요청하는 양을 `kubectl describe quota`와 비교하세요."
  cause:
    en: "Each pod requested a whole core, and the namespace may request only half of one. The API server rejected the pods."
    ko: "파드마다 코어 하나를 요청했는데 네임스페이스는 0.5코어까지만 요청할 수 있습니다. 그래서 API 서버가 파드를 거부했습니다."

- id: quota-no-request
  number: 57
  title: { en: No request under a quota, ko: 쿼터에 필요한 리소스 요청 누락 }
  lesson: admission
  step: quota-or-range
  reason: refused
  stage: 1
  apps: [bank]
  kind: Deployment
  field: container.resources.requests.cpu
  becomes: null
  repair: ["kubectl set resources deployment {{name}} -c {{container}} --requests=cpu=10m"]
  shortCut: ["kubectl delete resourcequota budget"]
  look: missing
  hint:
    en: "The quota is not used up. What does it demand of each container? Read the events of the ReplicaSet."
    ko: "쿼터에는 여유가 있습니다. 쿼터가 컨테이너마다 요구하는 것은 무엇인가요? 레플리카셋의 이벤트를 읽어 보세요."
  cause:
    en: "Under a quota on CPU requests, every container has to state one."
    ko: "CPU 요청에 쿼터가 걸려 있으면 모든 컨테이너가 CPU 요청을 적어야 합니다."

- id: limit-range
  number: 58
  title: { en: Limit above the LimitRange, ko: 허용 범위를 넘는 리소스 제한 }
  lesson: admission
  step: quota-or-range
  reason: refused
  stage: 1
  apps: [bank]
  kind: Deployment
  field: container.resources.limits.memory
  becomes: 300Mi
  repair: ["kubectl set resources deployment {{name}} -c {{container}} --limits=memory=64Mi"]
  shortCut: ["kubectl delete limitrange sizes"]
  look: missing
  hint:
    en: "Compare the limits of `{{name}}` with `kubectl describe limitrange`."
    ko: "`{{name}}`의 리소스 제한을 `kubectl describe limitrange`와 비교하세요."
  cause:
    en: "The container's limit was `300Mi`, and the LimitRange allows at most `256Mi`."
    ko: "컨테이너의 제한은 `300Mi`인데 리밋레인지는 `256Mi`까지만 허용합니다."
