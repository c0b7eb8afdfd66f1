# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  bad: kubia-697bd74f79-fnzbn
  good: kubia-6cd86c7f66
  good.metadata.annotations.deployment\.kubernetes\.io/revision: "2"
  next: kubia-6cd86c7f66
  pod: kubia-86459c5595-8gp9r
  set: kubia-86459c5595
steps:
  two-sets:
    - run: kubectl get deployments,replicasets,pods -o name
      rule: acd60c
      output: |
        | deployment.apps/kubia
        > replicaset.apps/kubia-86459c5595
        | pod/client
        | pod/kubia-86459c5595-8gp9r
        | pod/kubia-86459c5595-bcwnq
        | pod/kubia-86459c5595-p6rtz
  release:
    - run: kubectl exec client -- sh -c "while true; do curl -sS http://kubia; sleep 0.5; done"
      rule: 7d429e
      output: |
        | This is v1 running in pod kubia-86459c5595-bcwnq
        | This is v1 running in pod kubia-86459c5595-8gp9r
        | This is v1 running in pod kubia-86459c5595-bcwnq
        | This is v1 running in pod kubia-86459c5595-bcwnq
        | This is v1 running in pod kubia-86459c5595-p6rtz
        | This is v1 running in pod kubia-86459c5595-p6rtz
        | This is v1 running in pod kubia-86459c5595-8gp9r
        | This is v1 running in pod kubia-86459c5595-bcwnq
        | This is v1 running in pod kubia-86459c5595-bcwnq
        | This is v1 running in pod kubia-86459c5595-p6rtz
        | This is v1 running in pod kubia-86459c5595-p6rtz
        > This is v2 running in pod kubia-6cd86c7f66-r8jm7
        > This is v2 running in pod kubia-6cd86c7f66-b7zvl
        > This is v2 running in pod kubia-6cd86c7f66-prddj
        > This is v2 running in pod kubia-6cd86c7f66-b7zvl
        > This is v2 running in pod kubia-6cd86c7f66-r8jm7
        > This is v2 running in pod kubia-6cd86c7f66-r8jm7
        > This is v2 running in pod kubia-6cd86c7f66-r8jm7
        > This is v2 running in pod kubia-6cd86c7f66-r8jm7
    - run: kubectl set image deployment/kubia kubia=luksa/kubia:v2
      output: |
        | deployment.apps/kubia image updated
    - run: kubectl rollout status deployment/kubia
      rule: 2e55f4
      output: |
        > deployment "kubia" successfully rolled out
  stuck:
    - run: kubectl set image deployment/kubia kubia=luksa/kubia:v9
      output: |
        | deployment.apps/kubia image updated
    - run: kubectl get pods
      rule: d6809e
      output: |
        | NAME                     READY   STATUS             RESTARTS   AGE
        | client                   1/1     Running            0          23s
        > kubia-697bd74f79-fnzbn   0/1     ImagePullBackOff   0          3s
        | kubia-6cd86c7f66-b7zvl   1/1     Running            0          11s
        | kubia-6cd86c7f66-prddj   1/1     Running            0          10s
        | kubia-6cd86c7f66-r8jm7   1/1     Running            0          12s
  back:
    - run: kubectl rollout history deployment/kubia
      rule: 1ba481
      output: |
        | deployment.apps/kubia
        | REVISION  CHANGE-CAUSE
        | 1         <none>
        > 2         <none>
        | 3         <none>
    - run: kubectl rollout undo deployment/kubia --to-revision={{good.metadata.annotations.deployment\.kubernetes\.io/revision}}
      output: |
        | deployment.apps/kubia rolled back
  complete:
    - run: kubectl apply -f files/shop.yaml
      output: |
        | deployment.apps/shop created
  write:
    - run: kubectl apply -f files/tickets.yaml
      output: |
        | deployment.apps/tickets created
