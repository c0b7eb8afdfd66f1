- id: selector-value
  number: 25
  title: { en: Wrong label in a selector, ko: 셀렉터의 잘못된 레이블 }
  lesson: expose
  reason: service-label
  kind: Service
  field: spec.selector.app
  becomes: "{{typo was}}"
  repair: ["kubectl set selector service {{name}} app={{was}}"]
  look: path
  hint:
    en: "Compare the `Selector` in `kubectl describe service {{name}}` with `kubectl get pods --show-labels`."
    ko: "`kubectl describe service {{name}}`의 `Selector`를 `kubectl get pods --show-labels`와 비교하세요."
  cause:
    en: "The Service looked for `app={{wrong}}`, and the pods have `app={{was}}`."
    ko: "서비스는 `app={{wrong}}`을(를) 찾는데 파드의 레이블은 `app={{was}}`입니다."

- id: selector-extra
  number: 26
  title: { en: Extra label in a selector, ko: 셀렉터의 불필요한 레이블 }
  lesson: labels
  reason: service-no-pods
  kind: Service
  field: spec.selector.track
  isNew: true
  becomes: stable
  repair: ["kubectl set selector service {{name}} app={{name}}"]
  otherRepair: [{ edit: "deployment {{name}}", set: { spec.template.metadata.labels.track: stable } }]
  look: path
  hint:
    en: "How many labels does the Service `{{name}}` require, and how many of them do the pods have?"
    ko: "서비스 `{{name}}`은(는) 레이블을 몇 개 요구하고, 파드에는 그중 몇 개가 있나요?"
  cause:
    en: "The Service also required `track=stable`. A pod has to have every label of a selector."
    ko: "서비스가 `track=stable`도 요구했습니다. 파드에는 셀렉터의 레이블이 모두 있어야 합니다."

- id: scaled-to-zero
  number: 27
  title: { en: Scaled to zero, ko: 레플리카 0개 }
  lesson: heal-and-scale
  reason: service-scaled-down
  stage: 1
  kind: Deployment
  field: spec.replicas
  becomes: 0
  repair: ["kubectl scale deployment {{name}} --replicas={{was}}"]
  look: missing
  hint:
    en: "How many pods does the Deployment `{{name}}` want?"
    ko: "디플로이먼트 `{{name}}`의 레플리카는 몇 개로 설정되어 있나요?"
  cause:
    en: "`{{name}}` was scaled to 0, so its Service selected nothing. For Kubernetes, 0 of 0 is healthy."
    ko: "`{{name}}`의 레플리카가 0이어서 서비스가 고를 파드가 없었습니다. 쿠버네티스가 보기에 0개 중 0개는 정상입니다."
