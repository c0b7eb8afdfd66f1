# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  digits: "30"
  done: pi-dh8q8
  pod: forever-7474484c4d-tk6s4
steps:
  wrong-home:
    - run: kubectl apply -f files/forever.yaml
      output: |
        | deployment.apps/forever created
    - run: kubectl describe pods
      rule: bd980a
      output: |
        | Name:             forever-7474484c4d-tk6s4
        ~
        |     State:          Waiting
        |       Reason:       CrashLoopBackOff
        |     Last State:     Terminated
        |       Reason:       Completed
        >       Exit Code:    0
        ~
  job:
    - run: kubectl delete deployment forever
      output: |
        | deployment.apps "forever" deleted from jobs namespace
    - run: kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle "print bpi({{digits}})"
      output: |
        | job.batch/pi created
    - run: kubectl logs job/pi
      output: |
        | 3.14159265358979323846264338328
  parallel:
    - run: kubectl apply -f files/render.yaml
      output: |
        | job.batch/render created
  failing:
    - run: kubectl apply -f files/backup.yaml
      output: |
        | job.batch/backup created
    - run: kubectl describe job backup
      rule: "457829"
      output: |
        | Name:             backup
        ~
        | Backoff Limit:    1
        ~
        | Pods Statuses:    0 Active (0 Ready) / 0 Succeeded / 2 Failed
        ~
        | Events:
        |   Type     Reason                Age   From            Message
        |   ----     ------                ----  ----            -------
        |   Normal   SuccessfulCreate      63s   job-controller  Created pod: backup-6tzrw
        |   Normal   SuccessfulCreate      53s   job-controller  Created pod: backup-h966z
        >   Warning  BackoffLimitExceeded  52s   job-controller  Job has reached the specified backoff limit
  cron:
    - run: kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date
      output: |
        | cronjob.batch/tick created
    - run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
      output: |
        | clock.lab.drydock.dev/cluster patched
    - run: kubectl get jobs
      rule: 9fa460
      output: |
        | NAME            STATUS     COMPLETIONS   DURATION   AGE
        | backup          Failed     0/1           6m21s      6m21s
        | pi              Complete   1/1           1s         6m49s
        | render          Complete   6/6           12s        6m36s
        > tick-29981178   Complete   1/1           1s         2m4s
        > tick-29981179   Complete   1/1           1s         64s
        > tick-29981180   Complete   1/1           1s         4s
    - run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
      output: |
        | clock.lab.drydock.dev/cluster patched
  complete:
    - run: kubectl delete job backup --ignore-not-found
      output: |
        | job.batch "backup" deleted from jobs namespace
    - run: kubectl apply -f files/tidy.yaml
      output: |
        | cronjob.batch/tidy created
  write:
    - run: kubectl apply -f files/mail.yaml
      output: |
        | job.batch/mail created
        | cronjob.batch/digest created
