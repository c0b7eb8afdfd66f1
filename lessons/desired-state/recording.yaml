# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  controller: kubia
  copies: "2"
  fresh: kubia-2lbsj
  old: kubia-b7cj8
  pod: kubia-b7cj8
  removed: kubia-2lbsj
steps:
  too-many:
    - run: kubectl run extra --image=luksa/kubia --labels=app=kubia
      output: |
        | pod/extra created
    - run: kubectl describe rs kubia
      rule: 58175c
      output: |
        | Name:         kubia
        | Namespace:    desired-state
        | Selector:     app=kubia
        | Labels:       <none>
        | Annotations:  <none>
        | Replicas:     3 current / 3 desired
        | Pods Status:  3 Running / 0 Waiting / 0 Succeeded / 0 Failed
        ~
        | Events:
        |   Type    Reason            Age   From                   Message
        |   ----    ------            ----  ----                   -------
        |   Normal  SuccessfulCreate  7s    replicaset-controller  Created pod: kubia-b7cj8
        |   Normal  SuccessfulCreate  7s    replicaset-controller  Created pod: kubia-grhdz
        |   Normal  SuccessfulCreate  7s    replicaset-controller  Created pod: kubia-f77kg
        >   Normal  SuccessfulDelete  3s    replicaset-controller  Deleted pod: extra
  too-few:
    - run: kubectl get pods -w
      rule: 610e1a
      output: |
        | NAME          READY   STATUS    RESTARTS   AGE
        | kubia-b7cj8   1/1     Running   0          10s
        | kubia-f77kg   1/1     Running   0          10s
        | kubia-grhdz   1/1     Running   0          10s
        > kubia-b7cj8   1/1     Terminating   0          13s
        > kubia-2lbsj   0/1     Pending       0          0s
        | kubia-b7cj8   0/1     Error         0          13s
        > kubia-2lbsj   0/1     Pending       0          0s
        | kubia-b7cj8   0/1     Error         0          13s
        | kubia-2lbsj   1/1     Running       0          0s
    - run: kubectl delete pod {{pod}}
      output: |
        | pod "kubia-b7cj8" deleted from desired-state namespace
  new-wish:
    - run: kubectl scale rs/kubia --replicas={{copies}}
      output: |
        | replicaset.apps/kubia scaled
