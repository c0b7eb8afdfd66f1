definition:
  en: An etcd **snapshot** is a copy of all the cluster's objects at one moment. Restoring it discards every later change. It doesn't include the data in volumes.
  ko: etcd **스냅샷**(Snapshot)은 특정 시점의 모든 오브젝트를 담은 사본입니다. 복원하면 그 이후의 변경은 사라집니다. 볼륨의 데이터는 포함되지 않습니다.
atWork:
  en: Take snapshots regularly and before upgrades, and store them securely outside the cluster. Since etcd 3.6, `status` and `restore` are run with `etcdutl` instead of `etcdctl`.
  ko: 정기적으로, 그리고 업그레이드 전에 스냅샷을 만들어 클러스터 밖에 안전하게 보관합니다. etcd 3.6부터 `status`와 `restore`는 `etcdctl` 대신 `etcdutl`로 실행합니다.
commands:
  - run: etcdctl snapshot save backup.db
    purpose: { en: Take a snapshot, ko: 스냅샷 저장 }
  - run: etcdctl snapshot status backup.db -w table
    purpose: { en: Inspect it (etcdutl since 3.6), ko: 스냅샷 확인(3.6부터는 etcdutl) }
  - run: etcdctl snapshot restore backup.db --data-dir from-backup
    purpose: { en: Restore to a new directory (etcdutl since 3.6), ko: 새 디렉터리에 복원(3.6부터는 etcdutl) }
page:
  en: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
