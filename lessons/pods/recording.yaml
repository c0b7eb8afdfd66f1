# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  greeting: Hello
  news: news
  news.status.podIP: 10.244.2.4
  served: two
  served.status.podIP: 10.244.2.2
  two: two
  two.status.podIP: 10.244.2.2
steps:
  two-in-one:
    - run: kubectl apply -f files/two.yaml
      output: |
        | pod/two created
    - run: kubectl exec two -c web -- hostname
      output: |
        | two
    - run: kubectl exec two -c helper -- hostname
      output: |
        | two
    - run: kubectl get pods -o wide
      rule: 6747cc
      output: |
        | NAME     READY   STATUS    RESTARTS   AGE   IP           NODE     …
        | client   1/1     Running   0          13s   10.244.1.2   node-2   …
        > two      2/2     Running   0          10s   10.244.2.2   node-3   …
  shared-files:
    - run: kubectl exec two -c helper -- sh -c "echo {{greeting}} > /shared/index.html"
    - run: kubectl logs two -c helper --tail=3
      rule: dfe86c
      output: |
        | ...
        | ...
        > Hello
  restart:
    - run: kubectl exec two -c web -- sh -c "kill 1"
      output: |
        | command terminated with exit code 137
    - run: kubectl get pods
      rule: bc089a
      output: |
        | NAME     READY   STATUS    RESTARTS     AGE
        | client   1/1     Running   0            26s
        > two      2/2     Running   1 (4s ago)   23s
  mortal:
    - run: kubectl delete pod two
      output: |
        | pod "two" deleted from pods namespace
  clash:
    - run: kubectl apply -f files/clash.yaml
      output: |
        | pod/clash created
    - run: kubectl logs clash -c second
      rule: 7c5150
      output: |
        | /docker-entrypoint.sh: Configuration complete; ready for start up
        > nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)
  complete:
    - run: kubectl apply -f files/cache.yaml
      output: |
        | pod/cache created
  write:
    - run: kubectl apply -f files/news.yaml
      output: |
        | pod/news created
