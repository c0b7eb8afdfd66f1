grid: |
  pod     .       etcd
  mutate  fields  validate
boxes:
  pod: { kind: Pod, name: small }
  etcd: { icon: disk, name: etcd }
  mutate: { icon: none, name: { en: Mutating, ko: 변형 }, note: { en: may change it, ko: 내용을 고침 }, state: active }
  fields: { icon: none, name: { en: Field check, ko: 필드 검사 }, note: { en: Is it valid?, ko: 유효한가? } }
  validate: { icon: none, name: { en: Validating, ko: 검증 }, note: { en: only yes or no, ko: 허용 또는 거부 } }
  api: { icon: shield, name: { en: API server, ko: API 서버 }, has: [mutate, fields, validate], title: bottom }
arrows:
  - { from: pod, to: mutate, label: { en: authorized, ko: 인가 통과 } }
  - { from: mutate, to: fields, type: step }
  - { from: fields, to: validate, type: step }
frames:
  - caption: { en: Mutating plugins add the account and the tolerations., ko: 변형 플러그인이 계정과 톨러레이션을 덧붙입니다. }
  - caption: { en: "The completed pod passes both checks, and is stored.", ko: 완성된 파드가 두 검사를 통과해 저장됩니다. }
    set: { mutate: { state: ok }, fields: { state: ok }, validate: { state: ok } }
    arrows: [{ from: validate, to: etcd, label: { en: stored, ko: 저장 } }]
  - caption: { en: Another pod is valid but breaks a rule. Its sender gets an error., ko: 필드가 유효해도 규칙을 어긴 파드는 거부되고 클라이언트는 오류를 받습니다. }
    set: { pod: { name: risky, state: error }, validate: { state: error } }
    arrows: [{ from: validate, to: etcd, type: blocked, label: { en: rejected, ko: 거부 } }]
