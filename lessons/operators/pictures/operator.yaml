grid: |
  crd         site
  operator    operator
  deployment  service
boxes:
  crd: { kind: CustomResourceDefinition, name: websites }
  site: { kind: Website, name: shop, note: "replicas: 2" }
  operator: { icon: text, name: { en: Nobody reads it, ko: 읽는 프로그램이 없음 } }
  deployment: { kind: Deployment, name: shop, state: hidden }
  service: { kind: Service, name: shop, state: hidden }
arrows:
  - { from: crd, to: site, type: step, label: { en: defines, ko: 정의 } }
frames:
  - caption: { en: With only the CRD a Website is just stored data., ko: CRD만 있으면 Website는 저장된 데이터일 뿐입니다. }
  - caption: { en: The operator runs in an ordinary pod and reads Websites through the API., ko: 오퍼레이터는 일반 파드로 실행되며 API로 Website를 읽습니다. }
    set: { operator: { icon: Pod, kind: Pod, name: operator, state: active } }
    arrows: [{ from: operator, to: site, type: uses, label: { en: reads, ko: 읽기 } }]
  - caption: { en: It creates built-in objects. Kubernetes' own controllers do the rest., ko: 기본 오브젝트를 만들어 두면 나머지는 쿠버네티스의 컨트롤러가 합니다. }
    set: { deployment: { state: ok }, service: { state: ok } }
    arrows:
      - { from: operator, to: site, type: uses, label: { en: reads, ko: 읽기 } }
      - { from: operator, to: deployment, type: step, label: { en: creates, ko: 생성 } }
      - { from: operator, to: service, type: step, label: { en: creates, ko: 생성 } }
