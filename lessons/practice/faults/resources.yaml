- id: cpu-request
  number: 49
  title: { en: CPU request too large, ko: 너무 큰 CPU 요청 }
  lesson: requests
  reason: pending-cpu
  stage: 2
  apps: [shop, portal, counter, report, board]
  kind: Deployment
  field: container.resources.requests.cpu
  becomes: "100"
  repair: ["kubectl set resources deployment {{name}} -c {{container}} --requests=cpu=100m"]
  shortCut: [{ edit: "deployment {{name}}", set: { container.resources: {} } }]
  look: events
  hint:
    en: "How much CPU does `{{name}}` request, and how much does a node have?"
    ko: "`{{name}}`은(는) CPU를 얼마나 요청하고, 노드에는 얼마나 있나요?"
  cause:
    en: "`cpu: 100` means a hundred cores. A tenth of one is `100m`."
    ko: "`cpu: 100`은 코어 100개라는 뜻입니다. 코어의 10분의 1은 `100m`입니다."

- id: memory-request
  number: 50
  title: { en: Memory request too large, ko: 너무 큰 메모리 요청 }
  lesson: requests
  reason: pending-memory
  stage: 2
  apps: [shop, portal, counter, report, board]
  kind: Deployment
  field: container.resources
  becomes: { requests: { cpu: 10m, memory: 512Gi }, limits: { memory: 512Gi } }
  repair: ["kubectl set resources deployment {{name}} -c {{container}} --requests=memory=64Mi --limits=memory=64Mi"]
  shortCut: [{ edit: "deployment {{name}}", set: { container.resources: {} } }]
  look: events
  hint:
    en: "How much memory does `{{name}}` request, and how much does a node have?"
    ko: "`{{name}}`은(는) 메모리를 얼마나 요청하고, 노드에는 얼마나 있나요?"
  cause:
    en: "The pod requested `512Gi`. The scheduler looks at requests, not at what a program really uses."
    ko: "파드가 `512Gi`를 요청했습니다. 스케줄러는 실제 사용량이 아니라 요청량을 봅니다."

- id: out-of-memory
  number: 94
  title: { en: Memory limit too small, ko: 너무 작은 메모리 제한 }
  lesson: requests
  reason: crash-memory
  stage: 3
  apps: [shop, portal, report]
  kind: Deployment
  field: pod.initContainers
  isNew: true
  becomes:
    - name: build-index
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 100M, --timeout, "1"]
      resources: { requests: { memory: 32Mi }, limits: { memory: 64Mi } }
  repair: [{ edit: "deployment {{name}}", set: { pod.initContainers.0.resources.limits.memory: 128Mi } }]
  shortCut: [{ edit: "deployment {{name}}", set: { pod.initContainers.0.resources: {} } }]
  keeps:
    - id: index
      cel: >-
        object.spec.template.spec.initContainers.exists(c, '100M' in c.command && has(c.resources.limits.memory))
      of: deployments.apps/{{name}}
      text:
        en: "`{{name}}` needs `build-index` with its command, and with a memory limit."
        ko: "`{{name}}`에는 `build-index`가 필요합니다. 명령은 그대로 두고, 메모리 제한도 없애지 마세요."
  look: events
  hint:
    en: "Why has the init container of `{{name}}` ended? Compare the memory that it takes with its limit."
    ko: "`{{name}}`의 초기화 컨테이너는 왜 종료되었나요? 메모리 사용량과 제한을 비교해 보세요."
  cause:
    en: "The init container needs 100 MiB, and its limit was `64Mi`. A container above its memory limit is killed: `OOMKilled`."
    ko: "초기화 컨테이너에는 100MiB가 필요한데 제한은 `64Mi`였습니다. 메모리 제한을 넘은 컨테이너는 강제 종료됩니다(`OOMKilled`)."
