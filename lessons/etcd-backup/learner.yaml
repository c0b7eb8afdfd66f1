kill:
  values: { word: pineapple }
  wrong:
    - { do: [kubectl create configmap note --from-literal=word=pineapple], meets: killed, undo: [kubectl delete configmap note] }
  more: [{ kill: true }]
log:
  sees: [write-ahead log, /registry/configmaps/etcd-backup/note, '"word":"pineapple"']
save:
  wrong:
    - { do: [drydock restore before.db --dry-run], meets: tried }
  sees: [Snapshot saved at before.db, TOTAL KEYS, Nothing was changed]
disaster:
  wrong:
    - { do: [kubectl delete deployment web -n bookshop], meets: gone }
restore:
  wrong:
    - { do: [kubectl create namespace bookshop], meets: same }
  sees: [Secret bookshop/payment, ConfigMap etcd-backup/later, "To go back: drydock restore --revision"]
