id: jobs
minutes: 11
namespace: jobs
# The lesson changes the speed of the clock.
usesWholeCluster: true
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [done, again, gone]
    right: again
  - id: wrong-home
    type: observe
    guess: guess
    files: [files/forever.yaml]
    commands:
      - { run: kubectl apply -f files/forever.yaml, shown: "" }
      - { run: kubectl describe pods, shown: "" }
    objects:
      - { id: pod, object: pods -l app=forever }
    options: [one, zero]
    right: zero
    checks:
      - { id: restarted, restarts: app=forever }
  - id: job
    type: do
    ask:
      - { id: digits, pattern: "[1-9][0-9]{1,2}" }
    commands:
      - { run: kubectl delete deployment forever, hasButton: true }
      - kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle "print bpi({{digits}})"
      - { run: kubectl logs job/pi, shown: "" }
    objects:
      - { id: done, object: pods -l job-name=pi }
    checks:
      - { id: gone, absent: deployments.apps/forever }
      - { id: complete, condition: Complete, of: jobs.batch/pi }
      - { id: read, request: { command: kubectl logs, resource: jobs, name: pi }, after: complete }
    mistakes:
      - { id: bare, object: pods/pi }
    covers: [job, job-2]
  - id: parallel
    type: do
    files: [files/render.yaml]
    commands:
      - { run: kubectl apply -f files/render.yaml, shown: "" }
    checks:
      - { id: numbers, object: jobs.batch/render, equals: { spec.completions: 6, spec.parallelism: 2 } }
      - { id: six, object: jobs.batch/render, equals: { status.succeeded: 6 }, after: numbers }
    mistakes:
      - { id: early, object: jobs.batch/render, equals: { spec.completions: 1 } }
    covers: [batch-more-pods]
  - id: failing
    type: observe
    view: objects
    about: jobs.batch/backup
    files: [files/backup.yaml]
    commands:
      - { run: kubectl apply -f files/backup.yaml, shown: "" }
      - { run: kubectl describe job backup, shown: "" }
    options: [two, one, endless]
    right: two
    checks:
      - { id: failed, condition: Failed, of: jobs.batch/backup }
  - id: cron
    type: do
    about: cronjobs.batch/tick
    hasNoRiddle: true
    commands:
      - kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml, shown: kubectl ___ clock cluster --type=merge --patch-file=files/fast.yaml }
      - { run: kubectl get jobs, shown: "" }
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml, shown: kubectl ___ clock cluster --type=merge --patch-file=files/normal.yaml }
    options: [all, last, three]
    right: three
    checks:
      - { id: made, object: cronjobs.batch/tick, has: [status.lastSuccessfulTime] }
      - { id: four, event: SuccessfulDelete, about: cronjobs/tick }
      - { id: speed, object: clocks.lab.drydock.dev/cluster, equals: { spec.speed: 1 }, after: four }
    covers: [set-times]
  - id: recap
    type: recap
    questions:
      - { id: night, options: [cronjob, deployment, job], right: cronjob }
