- id: image-name
  number: 1
  title: { en: Wrong image name, ko: 잘못된 이미지 이름 }
  lesson: first-app
  reason: image-name
  stage: 4
  kind: Deployment
  where: object.spec.template.spec.containers.all(c, !c.image.contains("/"))
  field: pod.containers.*.image
  becomes: "{{typo was}}"
  repair: ["kubectl set image deployment/{{name}} {{container}}={{was}}"]
  keeps: &inTemplate
    - id: template
      cel: object.spec.template.spec.containers.all(c, c.image != '{{wrong}}')
      of: deployments.apps/{{name}}
      text:
        en: "Only a pod is repaired. The next one comes from the template of `{{name}}`, which still has the mistake."
        ko: "파드만 고쳤습니다. 다음 파드는 `{{name}}`의 템플릿에서 만들어지는데, 거기에는 잘못이 그대로 있습니다."
  look: events
  hint:
    en: "Read the name of the image in `{{name}}`, letter by letter."
    ko: "`{{name}}`의 이미지 이름을 한 글자씩 읽어 보세요."
  cause:
    en: "`{{name}}` specified the image `{{wrong}}`, and the registry has none of that name."
    ko: "`{{name}}`이(가) 이미지 `{{wrong}}`을(를) 지정했지만 레지스트리에는 그런 이름이 없습니다."

- id: image-tag
  number: 2
  title: { en: Unknown image tag, ko: 없는 이미지 태그 }
  lesson: rollout
  reason: image-tag
  stage: 4
  kind: Deployment
  field: pod.containers.*.image
  becomes: "{{was}}-final"
  repair: ["kubectl set image deployment/{{name}} {{container}}={{was}}"]
  keeps: *inTemplate
  look: events
  hint:
    en: "The image of `{{name}}` exists. Does its tag, the part after the colon?"
    ko: "`{{name}}`의 이미지는 있습니다. 콜론 뒤의 태그도 있을까요?"
  cause:
    en: "Nobody has published the tag of `{{wrong}}`, so the pull failed."
    ko: "`{{wrong}}`의 태그가 레지스트리에 없어서 이미지를 받지 못했습니다."

- id: image-capital
  number: 3
  title: { en: Capital letter in an image name, ko: 이미지 이름의 대문자 }
  lesson: first-app
  reason: image-invalid
  stage: 4
  kind: Deployment
  where: object.spec.template.spec.containers.all(c, !c.image.contains("/"))
  field: pod.containers.*.image
  becomes: "{{upper was}}"
  repair: ["kubectl set image deployment/{{name}} {{container}}={{was}}"]
  keeps: *inTemplate
  look: events
  hint:
    en: "Which letters may the name of an image have? Look at that of `{{name}}`."
    ko: "이미지 이름에는 어떤 글자를 쓸 수 있나요? `{{name}}`의 이미지를 보세요."
  cause:
    en: "An image name must be lowercase. `{{wrong}}` was rejected before any pull."
    ko: "이미지 이름에는 소문자만 쓸 수 있습니다. `{{wrong}}`은(는) 받아 보기도 전에 거부되었습니다."

- id: image-registry
  number: 4
  title: { en: Wrong registry, ko: 잘못된 레지스트리 }
  lesson: docker-push
  reason: image-name
  stage: 4
  kind: Deployment
  field: pod.containers.*.image
  becomes: "old-registry.example.com/{{was}}"
  repair: ["kubectl set image deployment/{{name}} {{container}}={{was}}"]
  keeps: *inTemplate
  look: events
  hint:
    en: "Which registry does `{{name}}` pull from? The other pods name none."
    ko: "`{{name}}`은(는) 어느 레지스트리에서 이미지를 받나요? 다른 파드는 레지스트리를 적지 않았습니다."
  cause:
    en: "`{{wrong}}` names a registry from which the image can't be pulled. Without a registry's name, the image comes from the default one."
    ko: "`{{wrong}}`은(는) 이미지를 받을 수 없는 레지스트리를 가리킵니다. 레지스트리를 적지 않으면 기본 레지스트리에서 받습니다."
