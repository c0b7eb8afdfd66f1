# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  bread: bagel
  lease: 7fc5d2e91eec0845
  pod: kubia
steps:
  keys:
    - run: etcdctl get /registry --prefix --keys-only
      rule: f86883
      output: |
        ~
        | /registry/minions/node-1
        ~
        | /registry/namespaces/bakery
        ~
        | /registry/pods/bakery/kubia
        ~
        | /registry/services/specs/default/kubernetes
        ~
    - run: etcdctl get /registry/pods --prefix --keys-only
      rule: e71869
      output: |
        > /registry/pods/bakery/kubia
        |
        | /registry/pods/kube-system/coredns-56cfcb5db4-jcxfx
        |
        | /registry/pods/kube-system/coredns-56cfcb5db4-mpgvb
        |
        | /registry/pods/kube-system/etcd-node-1
        ~
    - run: etcdctl get /registry/pods/b --prefix --keys-only
      output: |
        | /registry/pods/bakery/kubia
  value:
    - run: etcdctl get /registry/pods/bakery/kubia
      rule: bb4ba7
      output: |
        | /registry/pods/bakery/kubia
        > {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"annotations\":{},\"name\":\"kubia\",\"namespace\":\"bakery\"},\"spec\":{\"containers\":[{\"image\":\"nginx\",\"name\":\"kubia\"}]}}\n"},"name":"kubia","namespace":"bakery","managedFields":[{"manager":"kubectl-client-side-apply","operation":"Update","apiVersion":"v1","time":"2027-01-08T10:53:41Z","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:kubectl.kubernetes.io/last-applied-configuration":{}}},"f:s … "nodeName":"node-2"},"status":{"observedGeneration …
  watch:
    - run: etcdctl watch /registry/configmaps/bakery --prefix
      rule: "407648"
      output: |
        > PUT
        | /registry/configmaps/bakery/menu
        | {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"menu","namespace":"bakery","managedFields":[{"manager":"kubectl-create","operation":"Update","apiVersion":"v1","time":"2027-01-08T10:54:00Z","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:today":{}}}}],"uid":"e3a91ef3-64a5-47f6-bb7d-5fcfddb87357","creationTimestamp":"2027-01-08T10:54:00Z","resourceVersion":"158"},"data":{"today":"bagel"}}
    - run: kubectl create configmap menu --from-literal=today={{bread}}
      output: |
        | configmap/menu created
    - run: kubectl get configmap menu
      output: |
        | NAME   DATA   AGE
        | menu   1      4s
  ttl:
    - run: etcdctl lease grant 90
      output: |
        | lease 7fc5d2e91eec0845 granted with TTL(90s)
    - run: etcdctl put note hi --lease={{lease}}
      output: |
        | OK
    - run: etcdctl lease timetolive {{lease}}
      output: |
        | lease 7fc5d2e91eec0845 already expired
    - run: etcdctl get note
      output: |
        | note
        | hi
  only-door:
    - run: etcdctl del /registry/configmaps/bakery/menu
      output: |
        | 1
    - run: kubectl get configmaps
      output: |
        | NAME               DATA   AGE
        | kube-root-ca.crt   1      3m23s
