grid: |
  pod    stored
  range  quota
boxes:
  pod: { icon: Pod, name: { en: As sent, ko: 보낸 파드 }, note: { en: no limit, ko: 제한 없음 } }
  stored: { icon: Pod, name: { en: As stored, ko: 저장된 파드 }, note: { en: limit 64Mi, ko: 제한 64Mi }, state: ok }
  range: { kind: LimitRange, name: { en: Each container, ko: 컨테이너마다 }, note: [{ en: default 64Mi, ko: 기본 64Mi }, { en: at most 256Mi, ko: 최대 256Mi }] }
  quota: { kind: ResourceQuota, name: { en: All together, ko: 모두 합쳐서 }, note: 320Mi / 1024Mi, meter: 0.31 }
arrows:
  - { from: pod, to: range }
frames:
  - caption: { en: "The LimitRange fills in 64Mi, and the quota adds that to its total.", ko: 리밋레인지가 64Mi를 채우고 쿼터가 그 값을 합계에 더합니다. }
    arrows: [{ from: range, to: quota, label: +64Mi }, { from: quota, to: stored }]
  - caption: { en: "512Mi would fit the quota, but is too much for one container.", ko: 512Mi는 쿼터에는 들어가지만 컨테이너 하나의 최댓값을 넘습니다. }
    set: { pod: { note: { en: limit 512Mi, ko: 제한 512Mi }, state: error }, range: { state: error }, stored: { state: hidden } }
    arrows: [{ from: range, to: quota, type: blocked }]
