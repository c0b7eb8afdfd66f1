- id: cpu-request
  number: 49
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
