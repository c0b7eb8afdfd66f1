- id: rollout-paused
  number: 69
  title: { en: Paused rollout, ko: 일시 중지된 롤아웃 }
  lesson: rollout
  reason: rollout-paused
  apps: [shop, bank]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'server'
  earlier: { container.env.0.value: "1" }
  field: spec.paused
  isNew: true
  becomes: true
  repair: ["kubectl rollout resume deployment/{{name}}"]
  look: rollout
  hint:
    en: "The template of `{{name}}` is new, but there is no new ReplicaSet. Read the conditions in `kubectl describe deployment {{name}}`."
    ko: "`{{name}}`의 템플릿은 새것인데 새 레플리카셋이 없습니다. `kubectl describe deployment {{name}}`의 Conditions를 읽어 보세요."
  cause:
    en: "The Deployment was paused. It takes changes then, but rolls none out."
    ko: "디플로이먼트가 일시 중지되어 있었습니다. 이때는 변경을 받기만 하고 배포하지는 않습니다."

- id: rollout-image
  number: 70
  title: { en: Rollout of a missing image, ko: 없는 이미지로 롤아웃 }
  lesson: rollout
  reason: image-tag
  apps: [shop, bank]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'server'
  earlier: { container.env.0.value: "1" }
  field: container.image
  becomes: "{{was}}.20"
  repair: ["kubectl set image deployment/{{name}} {{container}}={{was}}"]
  keeps:
    - id: template
      cel: object.spec.template.spec.containers.all(c, c.image != '{{wrong}}')
      of: deployments.apps/{{name}}
      text: &onlyPod
        en: "Only a pod is repaired. The next one comes from the template of `{{name}}`, which still has the mistake."
        ko: "파드만 고쳤습니다. 다음 파드는 `{{name}}`의 템플릿에서 만들어지는데, 거기에는 잘못이 그대로 있습니다."
  look: rollout
  hint:
    en: "The old pods of `{{name}}` stay until a new one is ready. What blocks the new one?"
    ko: "`{{name}}`의 이전 파드는 새 파드가 준비될 때까지 남아 있습니다. 새 파드는 무엇에 막혀 있나요?"
  cause:
    en: "The update named the image `{{wrong}}`, which does not exist. A rolling update keeps the old pods then. `rollout undo` would also roll back version 2."
    ko: "업데이트에 지정한 이미지 `{{wrong}}`이(가) 없었습니다. 이럴 때 롤링 업데이트는 이전 파드를 남겨 둡니다. `rollout undo`를 하면 버전 2까지 되돌아갑니다."

- id: rollout-gate
  number: 71
  title: { en: Rollout held by a scheduling gate, ko: 스케줄링 게이트에 막힌 롤아웃 }
  lesson: rollout
  reason: pending-gate
  apps: [shop, bank]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'server'
  earlier: { container.env.0.value: "1" }
  field: pod.schedulingGates
  isNew: true
  becomes: [{ name: example.com/approval }]
  keeps: [{ id: template, cel: "!has(object.spec.template.spec.schedulingGates)", of: "deployments.apps/{{name}}", text: *onlyPod }]
  look: rollout
  hint:
    en: "The status of the new pod of `{{name}}` names what blocks it. It comes from the Deployment's template."
    ko: "`{{name}}`의 새 파드 상태에 무엇이 막고 있는지 나옵니다. 그것은 디플로이먼트의 템플릿에서 옵니다."
  cause:
    en: "The new template had a scheduling gate, and nothing in this cluster removes it. So the old pods went on serving."
    ko: "새 템플릿에 스케줄링 게이트가 있었고, 이 클러스터에는 이를 제거할 컨트롤러가 없습니다. 그래서 이전 파드가 계속 응답했습니다."
