definition:
  en: An etcd **snapshot** is a copy of all the cluster's objects at one moment. Restoring it discards every later change. It doesn't include the data in volumes.
  ko: etcd **스냅샷**(snapshot)은 특정 시점의 모든 오브젝트를 담은 사본입니다. 복구하면 그 이후의 변경은 사라집니다. 볼륨의 데이터는 포함되지 않습니다.
atWork:
  en: Take snapshots regularly and before upgrades, and store them securely outside the cluster. To restore one, unpack it with `etcdutl`, and point the `hostPath` in etcd's manifest at the new directory.
  ko: 정기적으로, 그리고 업그레이드 전에 스냅샷을 만들어 클러스터 밖에 안전하게 보관합니다. 복구할 때는 `etcdutl`로 스냅샷을 풀고, etcd 매니페스트의 `hostPath`를 새 디렉터리로 바꿉니다.
commands:
  - run: drydock ssh node-1 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/demo.db
    purpose: { en: Take a snapshot on the node, ko: 노드에서 스냅샷 저장 }
  - run: drydock ssh node-1 etcdutl snapshot status /root/demo.db -w table
    purpose: { en: Inspect it, ko: 스냅샷 확인 }
  - run: drydock ssh node-1 etcdutl snapshot restore /root/demo.db --data-dir /root/demo-data
    purpose: { en: Unpack it into a new directory, ko: 새 디렉터리에 풀기 }
  - run: drydock ssh node-1 rm -r /root/demo.db /root/demo-data
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
