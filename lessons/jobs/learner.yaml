wrong-home:
  instead:
    - kubectl apply -f files/forever.yaml
    - { passed: restarted }
    - kubectl describe pods
  sees: ["Exit Code:    0"]
job:
  values: { digits: "30" }
  wrong:
    - { do: [kubectl run pi --image=perl:5.34.0], meets: bare, undo: [kubectl delete pod pi] }
  instead:
    - kubectl delete deployment forever
    - kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle "print bpi(30)"
    - { passed: complete }
    - kubectl logs job/pi
  sees: ["3.14159265358979323846264338328"]
parallel:
  wrong:
    - { do: [kubectl apply -f files/render.yaml], meets: early, undo: [kubectl delete job render] }
  first:
    - { file: files/render.yaml, replace: "completions: 1", with: "completions: 6" }
    - { file: files/render.yaml, replace: "parallelism: 1", with: "parallelism: 2" }
  more: [{ speed: 20 }]
failing:
  instead:
    - kubectl apply -f files/backup.yaml
    - { speed: 20 }
    - { run: kubectl describe job backup, until: BackoffLimitExceeded }
    - kubectl logs job/backup
  sees: [Job has reached the specified backoff limit, 2 Failed, No such file or directory]
cron:
  instead:
    - kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date
    - kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
    - { passed: four }
    - kubectl get jobs
    - kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
