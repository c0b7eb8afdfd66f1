grid: |
  etcd   etcd  etcd
  state  log   backup
boxes:
  etcd: { icon: program, name: etcd, note: { en: cache in memory, ko: 메모리의 캐시 } }
  state: { icon: file, name: { en: Saved state, ko: 저장된 상태 }, note: { en: all keys, ko: 모든 키 } }
  log: { icon: file, name: { en: Log, ko: 로그 }, note: { en: later changes, ko: 그 뒤의 변경 } }
  backup: { icon: file, name: before.db, note: { en: snapshot, ko: 스냅샷 } }
  disk: { icon: disk, name: { en: etcd's disk, ko: etcd의 디스크 }, has: [state, log], title: bottom }
  away: { icon: cloud, name: { en: Elsewhere, ko: 클러스터 밖 }, has: [backup], title: bottom }
frames:
  - caption: { en: etcd writes to its own disk by itself. Making the backup is up to you., ko: 디스크에는 etcd가 알아서 기록합니다. 백업은 관리자가 만들어야 합니다. }
    arrows:
      - { from: etcd, to: state, type: step }
      - { from: etcd, to: log, type: step, label: { en: each change, ko: 변경마다 } }
      - { from: etcd, to: backup, type: step, label: { en: back up, ko: 백업 } }
  - caption: { en: A crash empties the memory. The disk has every confirmed change., ko: 강제 종료로 메모리가 비어도 확정된 변경은 모두 디스크에 있습니다. }
    set: { etcd: { state: warning, note: { en: restarting, ko: 재시작 중 } }, state: { state: ok }, log: { state: ok } }
    arrows:
      - { from: state, to: etcd, type: step, label: { en: load, ko: 읽기 } }
      - { from: log, to: etcd, type: step, label: { en: replay, ko: 재생 } }
  - caption: { en: "When the disk dies, only the backup is left.", ko: 디스크가 고장 나면 백업만 남습니다. }
    set: { disk: { state: error }, state: { state: gone }, log: { state: gone }, backup: { state: ok } }
    arrows: [{ from: backup, to: etcd, type: step, label: { en: restore, ko: 복구 } }]
