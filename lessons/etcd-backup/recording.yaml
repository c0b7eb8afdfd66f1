# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  payment: payment
  payment.metadata.uid: d62b133a-41c4-4187-9541-dca4068739d3
  shop: bookshop
  shop.metadata.uid: 00c6c29e-6c61-4ad0-b57f-0ed99c348b7f
  word: pineapple
steps:
  kill:
    - run: kubectl create configmap note --from-literal=word={{word}}
      output: |
        | configmap/note created
  log:
    - run: drydock files --find {{word}}
      rule: 0c0128
      output: |
        | In /home/learner/lab-data:
        | etcd/log-0000000000000001.v2     490 KiB  write-ahead log: every change, in order
        |
        | etcd/log-0000000000000001.v2, at byte 397320:
        |   …/registry/configmaps/etcd-backup/note....{"kind":"ConfigMap","apiVersi…
        >   …resourceVersion":"182"},"data":{"word":"pineapple"}}…
  save:
    - run: etcdctl snapshot save before.db
      output: |
        | Snapshot saved at before.db
    - run: drydock restore before.db --dry-run
      rule: 325c95
      output: |
        | created: 0
        | changed: 0
        | deleted: 0
        > Nothing was changed (dry run).
        K 아무것도 바꾸지 않았습니다(dry run).
  disaster:
    - run: kubectl create configmap later
      output: |
        | configmap/later created
    - run: kubectl delete namespace bookshop
      output: |
        | namespace "bookshop" deleted
  restore:
    - run: drydock restore before.db
      rule: 37f593
      output: |
        | created: 6
        |   Namespace bookshop
        |   Deployment bookshop/web
        >   Secret bookshop/payment
        |   Pod bookshop/web-8f9f98999-bw8qq
        |   Pod bookshop/web-8f9f98999-q4lcn
        |   ReplicaSet bookshop/web-8f9f98999
        | changed: 0
        | deleted: 1
        >   ConfigMap etcd-backup/later
        | Restored revision 269. All pods start anew.
        K 리비전 269를 복원했습니다. 모든 파드가 새로 시작합니다.
        | To go back: drydock restore --revision 326
        K 되돌리려면: drydock restore --revision 326
  node-save:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/backup.db
      prompt: root@node-1:~#
      output: |
        | Snapshot saved at /root/backup.db
    - run: etcdutl snapshot status /root/backup.db -w table
      prompt: root@node-1:~#
      rule: f9a277
      output: |
        | +----------+----------+------------+------------+
        > |   HASH   | REVISION | TOTAL KEYS | TOTAL SIZE |
        | +----------+----------+------------+------------+
        | | 6f2d92f2 |      411 |        421 |     483 kB |
        | +----------+----------+------------+------------+
    - run: exit
      prompt: root@node-1:~#
  unpack:
    - run: kubectl delete secret payment -n bookshop
      output: |
        | secret "payment" deleted from bookshop namespace
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored
      prompt: root@node-1:~#
      rule: b5e3ed
      output: |
        | Restored the snapshot to /var/lib/etcd-restored. The cluster changes when etcd starts from this folder.
        K 스냅샷을 /var/lib/etcd-restored에 복원했습니다. etcd가 이 디렉터리로 시작하면 클러스터가 바뀝니다.
    - run: exit
      prompt: root@node-1:~#
    - run: kubectl get secrets -n bookshop
      output: |
        | No resources found in bookshop namespace.
  switch:
    - run: drydock ssh node-1
      rule: 4f5cc4
      output: |
        ~
    - run: "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
      prompt: root@node-1:~#
    - run: exit
      prompt: root@node-1:~#
    - run: kubectl get secrets -n bookshop
      rule: 77bf27
      output: |
        | NAME      TYPE     DATA   AGE
        > payment   Opaque   1      77s
