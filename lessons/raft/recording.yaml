# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  first: etcd-1
  second: etcd-2
  word: anchor
steps:
  roles:
    - run: kubectl get raftmembers
      rule: b2fa9f
      output: |
        | NAME     STATE     ROLE       TERM   COMMIT   APPLIED   LAG   REACHABLE
        > etcd-1   Running   Leader     1      27       27        0     true
        | etcd-2   Running   Follower   1      27       27        0     true
        | etcd-3   Running   Follower   1      27       27        0     true
  election:
    - run: kubectl patch raftmember {{first}} --type=merge --patch-file=files/stop.yaml
      output: |
        | raftmember.lab.drydock.dev/etcd-1 patched
    - run: kubectl get raftmembers
      rule: b2fa9f
      output: |
        | NAME     STATE     ROLE       TERM   COMMIT   APPLIED   LAG   REACHABLE
        | etcd-1   Stopped   <none>     1      32       32        19    false
        > etcd-2   Running   Leader     2      51       51        0     true
        | etcd-3   Running   Follower   2      51       51        0     true
  replicate:
    - run: kubectl create configmap note --from-literal=word={{word}}
      output: |
        | configmap/note created
    - run: kubectl get raftentries --field-selector spec.origin=Person
      rule: 7b616c
      output: |
        | NAME           INDEX   TERM   ORIGIN   VERB     OBJECT            HOLDERS                COMMITTED
        | 0000000017-1   17      1      Person   update   namespaces/raft   etcd-1,etcd-2,etcd-3   true
        > 0000000052-2   52      2      Person   create   configmaps/note   etcd-2,etcd-3          true
  back:
    - run: kubectl patch raftmember {{first}} --type=merge --patch-file=files/start.yaml
      output: |
        | raftmember.lab.drydock.dev/etcd-1 patched
    - run: kubectl get configmap note -o yaml
      rule: "402361"
      output: |
        | apiVersion: v1
        | data:
        >   word: anchor
        | kind: ConfigMap
        | metadata:
        |   creationTimestamp: "2027-01-02T06:14:35Z"
        |   name: note
        |   namespace: raft
        |   resourceVersion: "173"
        |   uid: ae22689d-90ca-4cbe-9e73-47a3e5d5986a
  four-properties:
    - run: kubectl patch raftmember {{first}} --type=merge --patch-file=files/slow.yaml
      output: |
        | raftmember.lab.drydock.dev/etcd-1 patched
    - run: kubectl label configmap note checked=yes
      output: |
        | configmap/note labeled
