grid: |
  both  other  local
  web   web    web
boxes:
  both: { kind: Pod, note: { en: "label fits", ko: "레이블 일치" } }
  other: { kind: Pod, note: { en: "other label", ko: "다른 레이블" } }
  local: { kind: Pod, note: { en: "label fits", ko: "레이블 일치" } }
  street: { icon: Namespace, name: street, has: [both, other] }
  bakery: { icon: Namespace, name: bakery, has: [local] }
  web: { icon: NetworkPolicy, name: namespaceSelector AND podSelector }
arrows:
  - { from: both, to: web }
  - { from: other, to: web }
  - { from: local, to: web }
frames:
  - caption:
      en: "One item: a client needs the namespace and the label."
      ko: "항목이 하나면 네임스페이스와 레이블이 모두 맞아야 합니다."
    arrows: [{ from: other, to: web, type: blocked }, { from: local, to: web, type: blocked }]
  - caption:
      en: "Two items: anyone in `street`, and labelled pods in the policy's own namespace."
      ko: "항목이 둘이면 `street`의 모든 파드와, 정책의 네임스페이스에서 레이블이 맞는 파드가 들어옵니다."
    set: { web: { name: namespaceSelector OR podSelector }, other: { state: warning }, local: { state: warning } }
