# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  fresh: kubia-7cb754cd45-vt8b5
  one: kubia-7cb754cd45-94vrc
  sick: kubia-7cb754cd45-94vrc
steps:
  select:
    - run: kubectl get pods --show-labels
      rule: a96b78
      output: |
        | NAME                     READY   STATUS    RESTARTS   AGE   LABELS
        | forgotten                1/1     Running   0          3s    <none>
        > kubia-7cb754cd45-94vrc   1/1     Running   0          3s    app=kubia,env=dev,pod-template-hash=7cb754cd45
        > kubia-7cb754cd45-dxnqg   1/1     Running   0          3s    app=kubia,env=dev,pod-template-hash=7cb754cd45
        > kubia-7cb754cd45-jnrrq   1/1     Running   0          3s    app=kubia,env=dev,pod-template-hash=7cb754cd45
        | playground               1/1     Running   0          3s    env=dev
        | sandbox                  1/1     Running   0          3s    env=dev
        | shop                     1/1     Running   0          3s    env=prod
        | shop-test                1/1     Running   0          3s    env=test
    - run: kubectl get pods -l app=kubia
      output: |
        | NAME                     READY   STATUS    RESTARTS   AGE
        | kubia-7cb754cd45-94vrc   1/1     Running   0          6s
        | kubia-7cb754cd45-dxnqg   1/1     Running   0          6s
        | kubia-7cb754cd45-jnrrq   1/1     Running   0          6s
  sets:
    - run: kubectl get pods -l "env in (prod,test)"
      output: |
        | NAME        READY   STATUS    RESTARTS   AGE
        | shop        1/1     Running   0          10s
        | shop-test   1/1     Running   0          10s
    - run: kubectl get pods -l "env notin (dev)"
      rule: 4b23bc
      output: |
        | NAME        READY   STATUS    RESTARTS   AGE
        > forgotten   1/1     Running   0          13s
        | shop        1/1     Running   0          13s
        | shop-test   1/1     Running   0          13s
  replicaset:
    - run: kubectl apply -f files/any-kubia.yaml
      output: |
        | replicaset.apps/any-kubia created
  release:
    - run: kubectl label pod {{one}} app=sick --overwrite
      output: |
        | pod/kubia-7cb754cd45-94vrc labeled
