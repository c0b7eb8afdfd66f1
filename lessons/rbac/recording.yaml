# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  name: robot
  robot: robot-698445465-9btnm
steps:
  account:
    - run: kubectl create serviceaccount {{name}}
      output: |
        | serviceaccount/robot created
    - run: kubectl set serviceaccount deployment/robot {{name}}
      output: |
        | deployment.apps/robot serviceaccount updated
    - run: kubectl exec deployment/robot -- ls /var/run/secrets/kubernetes.io/serviceaccount
      rule: 4a6638
      output: |
        | ca.crt
        | namespace
        > token
    - run: kubectl exec deployment/robot -- sh /ask/pods.sh
      rule: 528a84
      output: |
        | {
        |   "kind": "Status",
        |   "apiVersion": "v1",
        |   "metadata": {},
        |   "status": "Failure",
        >   "message": "pods is forbidden: User \"system:serviceaccount:rbac:robot\" cannot list resource \"pods\" in API group \"\" in the namespace \"rbac\"",
        |   "reason": "Forbidden",
        |   "details": {
        |     "kind": "pods"
        |   },
        |   "code": 403
        | }HTTP 403
  role:
    - run: kubectl create role reader --verb=get --verb=list --resource=pods
      output: |
        | role.rbac.authorization.k8s.io/reader created
    - run: kubectl get pods --as=system:serviceaccount:rbac:{{name}}
      output: |
        | Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:rbac:robot" cannot list resource "pods" in API group "" in the namespace "rbac"
  bind:
    - run: kubectl create rolebinding reads --role=reader --serviceaccount=rbac:{{name}}
      output: |
        | rolebinding.rbac.authorization.k8s.io/reads created
    - run: kubectl get pods --as=system:serviceaccount:rbac:{{name}}
      output: |
        | NAME                    READY   STATUS    RESTARTS   AGE
        | robot-698445465-9btnm   1/1     Running   0          23s
    - run: kubectl get pods --as=system:serviceaccount:rbac:{{name}} -n rbac-shop
      output: |
        | Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:rbac:robot" cannot list resource "pods" in API group "" in the namespace "rbac-shop"
    - run: kubectl exec deployment/robot -- sh /ask/pods.sh
      rule: 0cab18
      output: |
        | {
        |   "kind": "PodList",
        |   "apiVersion": "v1",
        |   "metadata": {
        |     "resourceVersion": "219"
        |   },
        |   "items": [
        |     {
        |       "apiVersion": "v1",
        |       "kind": "Pod",
        |       "metadata": {
        |         "generateName": "robot-698445465-",
        > HTTP 200
  cluster-wide:
    - run: kubectl create clusterrolebinding robot-views --clusterrole=view --serviceaccount=rbac:{{name}}
      output: |
        | clusterrolebinding.rbac.authorization.k8s.io/robot-views created
    - run: kubectl get pods --as=system:serviceaccount:rbac:{{name}} -n kube-system
      rule: "375206"
      output: |
        | NAME                             READY   STATUS    RESTARTS   AGE
        | coredns-56cfcb5db4-94kd6         1/1     Running   0          46s
        | coredns-56cfcb5db4-k6qnm         1/1     Running   0          46s
        | etcd-node-1                      1/1     Running   0          46s
        ~
  least:
    - run: kubectl delete clusterrolebinding robot-views
      output: |
        | clusterrolebinding.rbac.authorization.k8s.io "robot-views" deleted
    - run: kubectl create rolebinding views --clusterrole=view --serviceaccount=rbac:{{name}} -n rbac-shop
      output: |
        | rolebinding.rbac.authorization.k8s.io/views created
  complete:
    - run: kubectl apply -f files/audit-bot.yaml
      output: |
        | serviceaccount/audit-bot created
        | role.rbac.authorization.k8s.io/audit-bot created
        | rolebinding.rbac.authorization.k8s.io/audit-bot created
  write:
    - run: kubectl apply -f files/deploy-bot.yaml
      output: |
        | serviceaccount/deploy-bot created
        | role.rbac.authorization.k8s.io/deploy-bot created
        | rolebinding.rbac.authorization.k8s.io/deploy-bot created
