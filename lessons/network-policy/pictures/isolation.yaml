grid: |
  customer  web  closed
  stranger  web  allow
boxes:
  customer: { kind: Pod, name: customer }
  stranger: { kind: Pod, name: stranger }
  web: { kind: Pod, name: web, note: { en: "open", ko: "열려 있음" } }
  closed: { icon: NetworkPolicy, name: closed, note: { en: "no rules", ko: "규칙 없음" }, state: hidden }
  allow: { icon: NetworkPolicy, name: allow, note: { en: "one rule", ko: "규칙 하나" }, state: hidden }
arrows:
  - { from: customer, to: web }
  - { from: stranger, to: web }
  - { from: closed, to: web, type: uses }
  - { from: allow, to: web, type: uses }
frames:
  - caption:
      en: "No policy selects `web`, so anyone may connect to it."
      ko: "`web`을 선택한 정책이 없어 누구나 접속할 수 있습니다."
  - caption:
      en: "The policy `closed` selects it, and allows nothing."
      ko: "정책 `closed`가 이 파드를 선택하고, 아무것도 허용하지 않습니다."
    set:
      closed: { state: active }
      web: { note: { en: isolated, ko: 격리됨 } }
      customer: { note: { en: not allowed, ko: 허용 안 됨 } }
      stranger: { note: { en: not allowed, ko: 허용 안 됨 } }
    arrows: [{ from: customer, to: web, type: idle }, { from: stranger, to: web, type: idle }]
  - caption:
      en: "A second policy allows `customer`. The first one can't overrule it."
      ko: "두 번째 정책이 `customer`를 허용합니다. 첫 정책은 이를 뒤집지 못합니다."
    set: { closed: { state: normal }, allow: { state: active }, customer: { state: ok, note: { en: allowed, ko: 허용됨 } } }
    arrows: [{ from: stranger, to: web, type: idle }]
