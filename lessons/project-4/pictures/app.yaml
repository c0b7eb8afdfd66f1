grid: |
  entry  entry
  web    api
  disk   db
boxes:
  entry: { kind: Ingress, name: guestbook.localhost }
  web: { kind: Pod, name: web × 2 }
  api: { kind: Pod, name: api × 2 }
  db: { kind: Pod, name: db }
  disk: { icon: disk, name: { en: "Storage", ko: "스토리지" }, note: { en: "outlives the pod", ko: "파드가 없어져도 유지" }, state: active }
arrows:
  - { from: entry, to: web, label: { en: "the page", ko: "페이지" } }
  - { from: entry, to: api, label: { en: "the entries", ko: "글" } }
  - { from: api, to: db }
  - { from: db, to: disk, type: uses }
