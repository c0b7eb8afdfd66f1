grid: |
  pod    class
  claim  volume
boxes:
  pod: { kind: Pod, name: notes, note: { en: writes to /data, ko: /data에 저장 } }
  claim: { kind: PersistentVolumeClaim, name: data, note: { en: I need 1Gi, ko: 1Gi가 필요합니다 } }
  class: { kind: StorageClass, name: standard, note: { en: how to create a disk, ko: 디스크를 만드는 방법 } }
  volume: { kind: PersistentVolume, name: pvc-3f9a, note: { en: a disk of 1Gi, ko: 1Gi 디스크 } }
  yours: { name: { en: What you write, ko: 직접 작성하는 것 }, has: [pod, claim] }
  theirs: { name: { en: What the cluster supplies, ko: 클러스터가 제공하는 것 }, has: [class, volume] }
arrows:
  - { from: pod, to: claim, type: uses, label: claimName }
  - { from: class, to: volume, type: step, label: { en: creates, ko: 생성 } }
  - { from: claim, to: volume, type: uses, both: true, label: Bound }
