- id: policy-sender
  number: 36
  title: { en: Policy allows the wrong client, ko: 출발지가 잘못된 네트워크폴리시 }
  lesson: network-policy
  reason: policy-drops
  kind: NetworkPolicy
  field: spec.ingress.0.from.0.podSelector.matchLabels.app
  becomes: "{{was}}-v1"
  shortCut: ["kubectl delete networkpolicy {{name}}"]
  look: logs
  hint:
    en: "No response at all often means a NetworkPolicy. Which pods does `kubectl describe networkpolicy {{name}}` allow?"
    ko: "응답이 아예 없으면 네트워크폴리시 때문일 때가 많습니다. `kubectl describe networkpolicy {{name}}`은(는) 어느 파드를 허용하나요?"
  cause:
    en: "The policy allowed pods with `app={{wrong}}`, and the client has `app={{was}}`."
    ko: "폴리시는 `app={{wrong}}`인 파드만 허용했는데 클라이언트 파드는 `app={{was}}`입니다."

- id: policy-port
  number: 37
  title: { en: Policy allows the wrong port, ko: 포트가 잘못된 네트워크폴리시 }
  lesson: network-policy
  reason: policy-drops
  kind: NetworkPolicy
  field: spec.*.0.ports.0.port
  becomes: "{{next was}}"
  shortCut: ["kubectl delete networkpolicy {{name}}"]
  look: logs
  hint:
    en: "No response at all often means a NetworkPolicy. Compare the ports in `kubectl describe networkpolicies` with that of Redis."
    ko: "응답이 아예 없으면 네트워크폴리시 때문일 때가 많습니다. `kubectl describe networkpolicies`의 포트를 Redis의 포트와 비교하세요."
  cause:
    en: "The policy `{{name}}` allowed port {{wrong}}, and Redis listens on {{was}}."
    ko: "폴리시 `{{name}}`은(는) {{wrong}}번 포트를 허용했지만 Redis는 {{was}}번 포트에서 리스닝합니다."

- id: policy-receiver
  number: 38
  title: { en: Policy allows the wrong target, ko: 목적지가 잘못된 네트워크폴리시 }
  lesson: network-policy
  reason: policy-drops
  kind: NetworkPolicy
  field: spec.egress.0.to.0.podSelector.matchLabels.app
  becomes: "{{typo was}}"
  shortCut: [{ edit: "networkpolicy {{name}}", set: { spec.egress: [{}] } }]
  look: logs
  hint:
    en: "A connection needs the receiver's permission, and the sender's. Where may `{{web}}` send?"
    ko: "연결에는 받는 쪽의 허용과 보내는 쪽의 허용이 모두 필요합니다. `{{web}}`은(는) 어디로 보낼 수 있나요?"
  cause:
    en: "The policy `{{name}}` let the pod connect to `app={{wrong}}`, and Redis has `app={{was}}`."
    ko: "폴리시 `{{name}}`은(는) `app={{wrong}}` 파드로 가는 연결만 허용했는데 Redis는 `app={{was}}`입니다."

- id: policy-dns
  number: 39
  title: { en: Policy blocks DNS, ko: DNS를 막는 네트워크폴리시 }
  lesson: network-policy
  reason: policy-dns
  kind: NetworkPolicy
  field: spec.egress.1
  becomes: null
  shortCut: ["kubectl delete networkpolicy {{name}}"]
  look: logs
  hint:
    en: "Before `{{web}}` can connect to Redis, it has to look up the name. Does its policy allow that? DNS is on port 53 in `kube-system`."
    ko: "`{{web}}`은(는) Redis에 접속하기 전에 DNS부터 조회해야 합니다. 폴리시가 그것을 허용하나요? DNS는 `kube-system`의 53번 포트에 있습니다."
  cause:
    en: "The policy `{{name}}` allowed Redis, but not DNS. With a policy for egress, even looking up a name needs a rule."
    ko: "폴리시 `{{name}}`은(는) Redis만 허용하고 DNS는 허용하지 않았습니다. 이그레스 폴리시가 있으면 이름 조회에도 규칙이 필요합니다."
