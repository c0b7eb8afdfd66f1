grid: |
  you   .
  api   hook
  etcd  .
boxes:
  you: { icon: terminal, name: kubectl, note: created }
  api: { icon: shield, name: { en: API server, ko: API 서버 } }
  hook: { icon: Pod, name: { en: Webhook, ko: 웹훅 }, note: { en: our registry, ko: 사내 이미지임 }, state: ok }
  etcd: { icon: disk, name: etcd }
arrows:
  - { from: you, to: api, label: { en: new pod, ko: 새 파드 } }
  - { from: api, to: etcd, type: idle }
frames:
  - caption: { en: "The API server waits for the webhook's response, and then stores the pod.", ko: API 서버는 웹훅의 응답을 기다렸다가 파드를 저장합니다. }
    arrows: [{ from: api, to: hook, both: true, label: { en: allowed, ko: 허용 } }, { from: api, to: etcd }]
  - caption: { en: "The image breaks the rule, and you get the webhook's reason.", ko: 규칙에 어긋난 이미지라면 웹훅이 밝힌 사유가 돌아옵니다. }
    set: { you: { state: error, note: denied the request }, hook: { state: warning, note: { en: another registry, ko: 외부 이미지임 } } }
    arrows: [{ from: api, to: hook, both: true, label: { en: denied, ko: 거부 } }]
  - caption: { en: "While the webhook is down, even a correct pod is rejected.", ko: 웹훅이 죽어 있으면 문제없는 파드도 거부됩니다. }
    set: { you: { note: failed calling webhook }, hook: { state: gone, note: { en: down, ko: 응답 없음 } } }
    arrows: [{ from: api, to: hook, type: blocked }]
