# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  disk: www-web-1
  disk.metadata.uid: c1f169f4-4f05-4be7-8a78-524e427ffc25
  word: harbour
steps:
  ordered:
    - run: kubectl apply -f files/web.yaml
      output: |
        | service/web created
        | statefulset.apps/web created
    - run: kubectl get pods
      rule: bb91c5
      output: |
        | NAME    READY   STATUS    RESTARTS   AGE
        | web-0   1/1     Running   0          6s
        | web-1   1/1     Running   0          4s
        > web-2   1/1     Running   0          2s
  own-disk:
    - run: kubectl exec web-1 -- sh -c "echo {{word}} > index.html"
    - run: kubectl exec web-0 -- curl -sS web-1.web
      output: |
        | harbour
    - run: kubectl exec web-0 -- curl -sS web-2.web
      rule: 4c24c1
      output: |
        | <html>
        | <head><title>403 Forbidden</title></head>
        | <body>
        > <center><h1>403 Forbidden</h1></center>
        | <hr><center>nginx/1.27.5</center>
        | </body>
        | </html>
  same-name:
    - run: kubectl delete pod web-1
      output: |
        | pod "web-1" deleted from statefulset namespace
    - run: kubectl exec web-0 -- curl -sS web-1.web
      output: |
        | harbour
  down:
    - run: kubectl scale statefulset/web --replicas=1
      output: |
        | statefulset.apps/web scaled
    - run: kubectl get pvc
      rule: dda172
      output: |
        | NAME        STATUS   VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   …
        | www-web-0   Bound    pvc-d6eb5b23-cc14-4907-a254-e280d9847ced   1Gi        RWO            standard       …
        > www-web-1   Bound    pvc-c1f169f4-4f05-4be7-8a78-524e427ffc25   1Gi        RWO            standard       …
        > www-web-2   Bound    pvc-74239b9c-db89-4174-a296-dcfa8a759d0e   1Gi        RWO            standard       …
  back:
    - run: kubectl scale statefulset/web --replicas=2
      output: |
        | statefulset.apps/web scaled
  complete:
    - run: kubectl apply -f files/wiki.yaml
      output: |
        | service/members created
        | statefulset.apps/wiki created
  write:
    - run: kubectl apply -f files/db.yaml
      output: |
        | service/db created
        | statefulset.apps/db created
