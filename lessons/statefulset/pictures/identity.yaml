grid: |
  set    set    set
  a      b      c
  diskA  diskB  diskC
boxes:
  set: { kind: StatefulSet, name: web }
  a: { kind: Pod, name: web-0, note: 10.244.0.4 }
  b: { kind: Pod, name: web-1, note: 10.244.1.5 }
  c: { kind: Pod, name: web-2, note: 10.244.2.6 }
  diskA: { icon: PersistentVolumeClaim, name: www-web-0, note: { en: empty, ko: 비어 있음 } }
  diskB: { icon: PersistentVolumeClaim, name: www-web-1, note: { en: your word, ko: 저장한 단어 } }
  diskC: { icon: PersistentVolumeClaim, name: www-web-2, note: { en: empty, ko: 비어 있음 } }
arrows:
  - { from: set, to: a, type: owns }
  - { from: set, to: b, type: owns }
  - { from: set, to: c, type: owns }
  - { from: a, to: diskA, type: uses }
  - { from: b, to: diskB, type: uses }
  - { from: c, to: diskC, type: uses }
frames:
  - caption:
      en: "Each PVC's name contains its pod's name."
      ko: "PVC의 이름에는 파드의 이름이 들어 있습니다."
  - caption:
      en: "You delete `web-1`, so number 1 is missing."
      ko: "`web-1`을 지우면 1번 자리가 빕니다."
    set: { b: { state: gone } }
    arrows: [{ from: b, to: diskB, type: idle }]
  - caption:
      en: "The new `web-1` has another IP, and mounts the same PVC."
      ko: "새 `web-1`은 IP가 다르지만 같은 PVC를 마운트합니다."
    set: { b: { state: ok, note: 10.244.1.9 } }
