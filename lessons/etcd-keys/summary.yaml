definition:
  en: "**etcd** is the key-value store that holds a cluster's objects, under `/registry`. A watch streams changes to keys, and a lease deletes its keys when it expires."
  ko: "**etcd**는 클러스터의 오브젝트를 `/registry` 아래에 보관하는 키-값 저장소입니다. 워치(watch)는 키의 변경을 알려 주고, 리스(lease)가 만료되면 연결된 키가 삭제됩니다."
atWork:
  en: Read etcd directly only to troubleshoot, and make every change through the API server. Restrict access to it, because it also holds all Secrets.
  ko: etcd는 장애를 조사할 때만 직접 읽고, 변경은 반드시 API 서버를 거칩니다. 시크릿도 모두 들어 있으므로 접근을 엄격히 제한합니다.
commands:
  - run: etcdctl get /registry/pods --prefix --keys-only
    purpose: { en: List keys, ko: 키 목록 조회 }
  - run: etcdctl get /registry/namespaces/default
    purpose: { en: Read one value, ko: 값 조회 }
  - run: etcdctl lease grant 60
    purpose: { en: Create a 60-second lease, ko: 60초짜리 리스 생성 }
page: https://etcd.io/docs/v3.6/learning/api/
