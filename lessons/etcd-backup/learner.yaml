kill:
  values: { word: pineapple }
  wrong:
    - { do: [kubectl create configmap note --from-literal=word=pineapple], meets: killed, undo: [kubectl delete configmap note] }
  more: [{ kill: true }]
log:
  sees: [write-ahead log, /registry/configmaps/etcd-backup/note, '"word":"{{word}}"']
save:
  wrong:
    - { do: [drydock restore before.db --dry-run], meets: tried }
  sees: [Snapshot saved at before.db, (dry run)]
disaster:
  wrong:
    - { do: [kubectl delete deployment web -n bookshop], meets: gone }
restore:
  wrong:
    - { do: [kubectl create namespace bookshop], meets: same }
  sees: [Secret bookshop/payment, ConfigMap etcd-backup/later, drydock restore --revision]
node-save:
  wrong:
    - { do: ['drydock ssh node-1 "kubectl get all -A -o yaml > /root/backup.db"'], meets: saved }
  sees: [Snapshot saved at /root/backup.db, TOTAL KEYS, REVISION]
unpack:
  sees: [No resources found]
switch:
  wrong:
    - { do: [kubectl create secret generic payment -n bookshop], meets: path, undo: [kubectl delete secret payment -n bookshop] }
    - do:
        - drydock ssh node-1 "sed -i '/path:/s#lib/etcd#lib/etcd-restore#' /etc/kubernetes/manifests/etcd.yaml"
        - { run: drydock ssh node-1 "crictl ps -a --name etcd", until: Exited }
      meets: typo
      undo: [drydock repair-nodes, { run: kubectl get namespaces, until: bookshop }]
  instead:
    - drydock ssh node-1
    - "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
    - exit
    - { run: kubectl get secrets -n bookshop, until: payment }
