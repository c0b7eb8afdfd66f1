# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  controller: kubia
  copies: "3"
  fresh: kubia-qns46
  old: kubia-zsx26
steps:
  apply:
    - run: kubectl apply -f files/kubia-rc.yaml
      output: |
        | replicationcontroller/kubia created
    - run: kubectl get pods
      rule: 30448b
      output: |
        | NAME          READY   STATUS    RESTARTS   AGE
        | alone         1/1     Running   0          7s
        > kubia-zsx26   1/1     Running   0          4s
  delete:
    - run: kubectl delete pod --all
      rule: 30448b
      output: |
        | pod "alone" deleted from heal-and-scale namespace
        > pod "kubia-zsx26" deleted from heal-and-scale namespace
    - run: kubectl get pods
      rule: 30448b
      output: |
        | NAME          READY   STATUS    RESTARTS   AGE
        > kubia-qns46   1/1     Running   0          3s
  scale:
    - run: kubectl scale rc/kubia --replicas={{copies}}
      output: |
        | replicationcontroller/kubia scaled
  wide:
    - run: kubectl get pods -o wide
      rule: 9474a6
      output: |
        > NAME          READY   STATUS    RESTARTS   AGE   IP           NODE     …
        | kubia-nc5n7   1/1     Running   0          3s    10.244.1.3   node-2   …
        | kubia-qns46   1/1     Running   0          9s    10.244.2.3   node-3   …
        | kubia-rpdbc   1/1     Running   0          3s    10.244.0.4   node-1   …
  for-good:
    - run: kubectl delete rc/kubia
      output: |
        | replicationcontroller "kubia" deleted from heal-and-scale namespace
  first-deployment:
    - run: kubectl create deployment web --image=nginx
      output: |
        | deployment.apps/web created
    - run: kubectl scale deployment/web --replicas=2
      output: |
        | deployment.apps/web scaled
    - run: kubectl get deploy,rs,pods
      rule: d5ef2b
      output: |
        | NAME                  READY   UP-TO-DATE   AVAILABLE   AGE
        > deployment.apps/web   2/2     2            2           6s
        |
        | NAME                             DESIRED   CURRENT   READY   AGE
        | replicaset.apps/web-7957885594   2         2         2       6s
        |
        | NAME                       READY   STATUS    RESTARTS   AGE
        | pod/web-7957885594-5twxt   1/1     Running   0          6s
        | pod/web-7957885594-vtthw   1/1     Running   0          3s
