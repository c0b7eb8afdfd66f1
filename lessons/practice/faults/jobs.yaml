- id: job-suspended
  number: 72
  title: { en: Suspended Job, ko: 일시 중지된 잡 }
  lesson: jobs
  reason: job-suspended
  kind: Job
  field: spec.suspend
  becomes: true
  shortCut:
    - kubectl rollout status deployment/{{web}}
    - 'kubectl exec deploy/{{web}} -- sh -c "echo Report for {{month}} > /usr/share/nginx/html/index.html"'
  look: missing
  hint:
    en: "The Job `{{name}}` has no pod. What does `kubectl get jobs` say of it?"
    ko: "잡 `{{name}}`에 파드가 없습니다. `kubectl get jobs`에는 뭐라고 나오나요?"
  cause:
    en: "The Job was suspended, so it made no pod, and nobody wrote the report."
    ko: "잡이 일시 중지되어 파드를 만들지 않았고, 그래서 아무도 보고서를 쓰지 않았습니다."

- id: job-parallelism
  number: 73
  title: { en: Job with parallelism 0, ko: 병렬 실행 수가 0인 잡 }
  lesson: jobs
  reason: job-no-parallelism
  kind: Job
  field: spec.parallelism
  becomes: 0
  shortCut:
    - kubectl rollout status deployment/{{web}}
    - 'kubectl exec deploy/{{web}} -- sh -c "echo Report for {{month}} > /usr/share/nginx/html/index.html"'
  look: missing
  hint:
    en: "The Job `{{name}}` has no pod. How many may it run at a time? See `kubectl describe job`."
    ko: "잡 `{{name}}`에 파드가 없습니다. 한 번에 몇 개까지 실행할 수 있나요? `kubectl describe job`을 보세요."
  cause:
    en: "With `parallelism: 0`, a Job may run no pod, and waits for ever."
    ko: "`parallelism: 0`이면 잡은 파드를 하나도 실행하지 못하고 계속 기다립니다."

- id: job-input
  number: 74
  title: { en: Missing input of a Job, ko: 잡의 입력 누락 }
  lesson: jobs
  reason: config-key
  apps: [report]
  kind: ConfigMap
  field: data
  becomes: { period: "{{month}}" }
  shortCut:
    - kubectl rollout status deployment/{{web}}
    - 'kubectl exec deploy/{{web}} -- sh -c "echo Report for {{month}} > /usr/share/nginx/html/index.html"'
  look: events
  hint:
    en: "A Job's template can't be changed. What can't its pod find in the ConfigMap `{{name}}`?"
    ko: "잡의 템플릿은 고칠 수 없습니다. 잡의 파드가 컨피그맵 `{{name}}`에서 찾지 못하는 것은 무엇인가요?"
  cause:
    en: "The Job reads the key `month`, and the ConfigMap called it `period`. The waiting pod starts by itself once the key is there."
    ko: "잡은 `month` 키를 읽는데 컨피그맵에는 `period`로 되어 있었습니다. 키가 생기면 기다리던 파드가 저절로 시작합니다."
