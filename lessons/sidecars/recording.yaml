# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  site: site
  site.status.podIP: 10.244.1.6
steps:
  race:
    - run: kubectl apply -f files/race.yaml
      output: |
        | pod/race created
    - run: kubectl logs race -c app
      output: |
        | cat: can't open '/work/menu': No such file or directory
  stuck:
    - run: kubectl apply -f files/shop.yaml
      output: |
        | pod/shop created
    - run: kubectl get pods
      rule: "413850"
      output: |
        | NAME                  READY   STATUS     RESTARTS   AGE
        | client                1/1     Running    0          15s
        | db-6c884ffc74-wvmxq   1/1     Running    0          15s
        | race                  2/2     Running    0          12s
        > shop                  0/1     Init:1/2   0          5s
  unblock:
    - run: kubectl logs shop -c wait
      rule: ef798d
      output: |
        > nc: bad address 'db'
        | waiting for db:6379
        ~
    - run: kubectl expose deployment db --port=6379
      output: |
        | service/db exposed
  endless:
    - run: kubectl apply -f files/report.yaml
      output: |
        | job.batch/report created
    - run: kubectl logs job/report -c shipper
      output: |
        | report finished
    - run: kubectl get pods
      rule: f04eb4
      output: |
        | NAME                  READY   STATUS     RESTARTS   AGE
        | client                1/1     Running    0          38s
        | db-6c884ffc74-wvmxq   1/1     Running    0          38s
        | race                  2/2     Running    0          35s
        > report-228jv          1/2     NotReady   0          6s
        | shop                  1/1     Running    0          28s
  finish:
    - run: kubectl delete job report
      output: |
        | job.batch "report" deleted from sidecars namespace
    - run: kubectl apply -f files/report.yaml
      output: |
        | job.batch/report created
  write:
    - run: kubectl apply -f files/site.yaml
      output: |
        | pod/site created
