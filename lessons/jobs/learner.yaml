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
    - do:
        - kubectl create job pi --image=perl:5.34.0 -- perl -wle pi
        - { run: kubectl logs job/pi, until: -Mbignum=bpi }
      meets: failed
      undo: [kubectl delete job pi --cascade=foreground]
    # The log that was read above is not this Job's.
    - do:
        - kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle "print bpi({{digits}})"
        - { passed: complete }
      meets: read
      undo: [kubectl delete job pi --cascade=foreground]
  instead:
    - kubectl delete deployment forever
    - kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle "print bpi({{digits}})"
    - { passed: complete }
    - kubectl logs job/pi
  sees: ["3.14159265"]
parallel:
  wrong:
    - { do: [kubectl apply -f files/render.yaml], meets: early, undo: [kubectl delete job render] }
    - do:
        - { file: files/render.yaml, replace: "completions: 1", with: "completions: 2" }
        - kubectl apply -f files/render.yaml
      meets: early
      undo: [kubectl delete job render, { file: files/render.yaml, from: files/render.yaml }]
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
  sees: [Job has reached the specified backoff limit, 2 Failed, SuccessfulCreate, No such file or directory]
cron:
  instead:
    - kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date
    - kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
    - { passed: four }
    - kubectl get jobs
    - kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
complete:
  wrong:
    - do:
        - { file: files/tidy.yaml, from: solutions/tidy.yaml, replace: "15 4", with: "4 15" }
        - kubectl apply -f files/tidy.yaml
      meets: time
  instead:
    - kubectl delete job backup --ignore-not-found
    - { file: files/tidy.yaml, from: solutions/tidy.yaml }
    - kubectl apply -f files/tidy.yaml
write:
  also:
    - do:
        - file: files/mail.yaml
          text: |
            apiVersion: batch/v1
            kind: CronJob
            metadata: { name: digest }
            spec:
              schedule: 30 09 * * *
              jobTemplate:
                spec:
                  template:
                    spec:
                      restartPolicy: OnFailure
                      containers: [{ name: send, image: "busybox:1.36", args: [sh, -c, echo "sent"] }]
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: { name: mail }
            spec:
              completions: 3
              parallelism: 3
              template:
                spec:
                  restartPolicy: OnFailure
                  containers: [{ name: send, image: "busybox:1.36", command: [echo], args: [sent] }]
        - kubectl apply -f files/mail.yaml
      undo: [kubectl delete -f files/mail.yaml]
    - do:
        - { file: files/mail.yaml, from: solutions/mail.yaml, replace: "* * *", with: "1-31 1-12 SUN-SAT" }
        - { file: files/mail.yaml, replace: "echo, sent", with: "sh, -c, printf sent" }
        - kubectl apply -f files/mail.yaml
      undo:
        - kubectl delete -f files/mail.yaml
  wrong:
    - do:
        - { file: files/mail.yaml, from: solutions/mail.yaml, replace: "completions: 3", with: "backoffLimit: 3" }
        - kubectl apply -f files/mail.yaml
      meets: count
      undo: [kubectl delete job mail]
    - do:
        - { file: files/mail.yaml, from: solutions/mail.yaml, replace: "echo, sent", with: "echo sent" }
        - kubectl apply -f files/mail.yaml
      meets: command
      undo: [kubectl delete job mail]
    - do:
        - { file: files/mail.yaml, from: solutions/mail.yaml, replace: "  timeZone: Asia/Seoul\n", with: "" }
        - kubectl apply -f files/mail.yaml
      meets: time
  more: [{ speed: 20 }]
  first:
    - { file: files/mail.yaml, from: solutions/mail.yaml }
