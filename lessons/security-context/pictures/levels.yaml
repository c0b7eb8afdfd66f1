grid: |
  a     b     c
  gate  gate  gate
  x     y     z
boxes:
  a: { kind: Pod, name: agent, note: "privileged: true" }
  b: { kind: Pod, name: blog, note: { en: no settings, ko: 설정 없음 } }
  c: { kind: Pod, name: bank, note: { en: least privilege, ko: 최소 권한 } }
  gate: { icon: shield, name: { en: Pod Security Admission, ko: 파드 시큐리티 어드미션 }, note: "enforce: privileged", state: active }
  x: { icon: none, name: { en: created, ko: 생성 }, state: ok }
  y: { icon: none, name: { en: created, ko: 생성 }, state: ok }
  z: { icon: none, name: { en: created, ko: 생성 }, state: ok }
arrows:
  - { from: a, to: gate }
  - { from: b, to: gate }
  - { from: c, to: gate }
  - { from: gate, to: x }
  - { from: gate, to: y }
  - { from: gate, to: z }
frames:
  - caption: { en: "`privileged` admits every new pod.", ko: "`privileged`는 새 파드를 모두 허용합니다." }
  - caption: { en: "`baseline` rejects the pod that could take over its node.", ko: "`baseline`은 노드를 장악할 수 있는 파드를 거부합니다." }
    set: { gate: { note: "enforce: baseline" }, x: { name: { en: rejected, ko: 거부 }, state: error } }
    arrows: [{ from: gate, to: x, type: blocked }]
  - caption: { en: "`restricted` also rejects a pod that merely leaves the settings out.", ko: "`restricted`는 보안 설정을 적지 않은 파드도 거부합니다." }
    set: { gate: { note: "enforce: restricted" }, y: { name: { en: rejected, ko: 거부 }, state: error } }
    arrows: [{ from: gate, to: x, type: blocked }, { from: gate, to: y, type: blocked }]
