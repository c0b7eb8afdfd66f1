# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  bread: bagel
  lease: 4511559cd773b3eb
  pod: kubia
  pod.spec.nodeName: node-2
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
        | /registry/pods/kube-system/coredns-56cfcb5db4-n6nfj
        |
        | /registry/pods/kube-system/coredns-56cfcb5db4-zrdgf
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
        > {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"annotations\":{},\"name\":\"kubia\",\"namespace\":\"bakery\"},\"spec\":{\"containers\":[{\"image\":\"nginx\",\"name\":\"kubia\"}]}}\n"},"name":"kubia","namespace":"bakery","managedFields":[{"manager":"kubectl-client-side-apply","operation":"Update","apiVersion":"v1","time":"2027-01-02T06:14:09Z","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:kubectl.kubernetes.io/last-applied-configuration":{}}},"f:s … "nodeName":"node-2"},"status":{"observedGeneration …
  watch:
    - run: etcdctl watch /registry/configmaps/bakery --prefix
      rule: "407648"
      output: |
        > PUT
        | /registry/configmaps/bakery/menu
        | {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"menu","namespace":"bakery","managedFields":[{"manager":"kubectl-create","operation":"Update","apiVersion":"v1","time":"2027-01-02T06:14:29Z","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:today":{}}}}],"uid":"4cf129a8-c423-4ed8-b4bc-447e3216afb2","creationTimestamp":"2027-01-02T06:14:29Z","resourceVersion":"158"},"data":{"today":"bagel"}}
    - run: kubectl create configmap menu --from-literal=today={{bread}}
      output: |
        | configmap/menu created
    - run: kubectl get configmap menu
      output: |
        | NAME   DATA   AGE
        | menu   1      3s
  ttl:
    - run: etcdctl lease grant 90
      output: |
        | lease 4511559cd773b3eb granted with TTL(90s)
    - run: etcdctl put note hi --lease={{lease}}
      output: |
        | OK
    - run: etcdctl lease timetolive {{lease}}
      output: |
        | lease 4511559cd773b3eb already expired
    - run: etcdctl get note
      output: |
        | note
        | hi
