# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  controller: kubia
  controller.metadata.creationTimestamp: 06:07:57
  fresh: kubia-589dbffc54-k9z22
  fresh.spec.nodeName: node-3
  last: kubia-589dbffc54-jjqwr
steps:
  post:
    - run: kubectl create -f files/kubia-deployment.yaml -v=6
      rule: 1301c4
      output: |
        ~
        > I0102 06:07:57.290000       2 round_trippers.go:632] "Response" verb="POST" url="https://127.0.0.1:34165/apis/apps/v1/namespaces/behind-the-scenes/deployments?fieldManager=kubectl-create&fieldValidation=Strict" status="201 Created" milliseconds=0
        | deployment.apps/kubia created
  relay:
    - run: kubectl scale deployment/kubia --replicas=2
      output: |
        | deployment.apps/kubia scaled
  start:
    - run: kubectl delete pod -l app=kubia
      output: |
        | pod "kubia-589dbffc54-k9z22" deleted from behind-the-scenes namespace
        | pod "kubia-589dbffc54-qq8ft" deleted from behind-the-scenes namespace
    - run: kubectl get events --field-selector involvedObject.name={{last}}
      rule: "212043"
      output: |
        | LAST SEEN   TYPE     REASON      OBJECT                       MESSAGE
        | 3s          Normal   Scheduled   pod/kubia-589dbffc54-jjqwr   Successfully assigned behind-the-scenes/kubia-589dbffc54-jjqwr to node-2
        > 3s          Normal   Pulling     pod/kubia-589dbffc54-jjqwr   Pulling image "luksa/kubia"
        > 3s          Normal   Pulled      pod/kubia-589dbffc54-jjqwr   Successfully pulled image "luksa/kubia" in 0s (0s including waiting). Image size: 5110 bytes.
        > 3s          Normal   Created     pod/kubia-589dbffc54-jjqwr   Container created
        > 3s          Normal   Started     pod/kubia-589dbffc54-jjqwr   Container started
