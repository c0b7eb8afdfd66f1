id: jobs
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
    rows: 48
    problems: [crash-done]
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
  - id: why-jobs
    type: read
    problems: [crash-done]
    covers: [job, job-2]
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
      - { id: read, request: { command: kubectl logs, resource: jobs, name: pi, sinceDeletion: true }, after: complete }
    mistakes:
      - { id: bare, object: pods/pi }
      - { id: failed, cel: "object.status.failed > 0 && !has(object.status.completionTime)", of: jobs.batch/pi }
  - id: parallel
    type: do
    about: jobs.batch/render
    files: [files/render.yaml]
    commands:
      - { run: kubectl apply -f files/render.yaml, shown: "" }
    checks:
      - { id: numbers, object: jobs.batch/render, equals: { spec.completions: 6, spec.parallelism: 2 } }
      - { id: six, object: jobs.batch/render, equals: { status.succeeded: 6 }, after: numbers }
    mistakes:
      - { id: early, cel: "object.spec.?completions.orValue(0) != 6", of: jobs.batch/render }
    covers: [batch-more-pods]
  - id: failing
    type: observe
    problems: [job-failed]
    view: objects
    about: jobs.batch/backup
    layout: graph
    rows: 14
    files: [files/backup.yaml]
    commands:
      - { run: kubectl apply -f files/backup.yaml, shown: "" }
      - { run: kubectl describe job backup, shown: "" }
    options: [two, one, endless]
    right: two
    checks:
      - { id: failed, condition: Failed, of: jobs.batch/backup }
  - id: retries
    type: read
    problems: [job-failed]
  - id: cron
    type: do
    problems: [job-failed]
    about: cronjobs.batch/tick
    hasNoRiddle: true
    commands:
      - kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml, hasButton: true }
      - { run: kubectl get jobs, shown: "" }
      - { run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml, hasButton: true }
    options: [all, last, three]
    right: three
    checks:
      - { id: made, object: cronjobs.batch/tick, has: [status.lastSuccessfulTime] }
      - { id: four, event: SuccessfulDelete, about: cronjobs/tick }
      - { id: speed, object: clocks.lab.drydock.dev/cluster, equals: { spec.speed: 1 }, after: four }
  - id: schedules
    type: read
    problems: [job-failed]
    covers: [set-times]
  - id: complete
    type: do
    added: 1
    view: objects
    about: cronjobs.batch/tidy
    files: [files/tidy.yaml]
    solution: [solutions/tidy.yaml]
    commands:
      - kubectl delete job backup --ignore-not-found
      - { run: kubectl apply -f files/tidy.yaml, shown: "" }
    checks:
      - { id: made, object: cronjobs.batch/tidy }
      - id: daily
        after: made
        cel: &daily object.spec.schedule.matches('^ *15 +0?4 +([*?]|1-31)(/1)? +(?i:[*?]|1-12|jan-dec)(/1)? +(?i:[*?]|0-6|sun-sat|0,1,2,3,4,5,6)(/1)? *$')
        of: cronjobs.batch/tidy
    keeps:
      - { id: time, after: made, cel: *daily, of: cronjobs.batch/tidy }
  - id: write
    type: do
    added: 1
    view: objects
    about: jobs.batch/mail
    files: [files/mail.yaml]
    solution: [solutions/mail.yaml]
    examples: [files/render.yaml, solutions/tidy.yaml]
    commands:
      - { run: kubectl apply -f files/mail.yaml, shown: "" }
    checks:
      - { id: three, cel: "object.status.succeeded == 3 && has(object.status.completionTime)", of: jobs.batch/mail }
      - { id: sent, after: three, logs: job-name=mail, contains: sent }
      - { id: made, object: cronjobs.batch/digest }
      - id: evening
        after: made
        cel: &evening >-
          object.spec.?timeZone.orValue('UTC') in ['UTC', 'Etc/UTC']
          ? object.spec.schedule.matches('^ *30 +0?9 +([*?]|1-31)(/1)? +(?i:[*?]|1-12|jan-dec)(/1)? +(?i:[*?]|0-6|sun-sat|0,1,2,3,4,5,6)(/1)? *$')
          : object.spec.timeZone == 'Asia/Seoul' && object.spec.schedule.matches('^ *30 +18 +([*?]|1-31)(/1)? +(?i:[*?]|1-12|jan-dec)(/1)? +(?i:[*?]|0-6|sun-sat|0,1,2,3,4,5,6)(/1)? *$')
        of: cronjobs.batch/digest
    keeps:
      - { id: time, after: made, cel: *evening, of: cronjobs.batch/digest }
      - id: work
        after: made
        cel: >-
          object.spec.jobTemplate.spec.template.spec.containers.exists(c, c.image.matches('(^|/)busybox([:@]|$)')
          && [c.?command.orValue([]) + c.?args.orValue([])].all(words, !words[0].contains(' ') && (words + c.?env.orValue([]).map(e, e.?value.orValue(''))).join(' ').matches('(?s)(echo|printf) .*\\bsent\\b')))
        of: cronjobs.batch/digest
      - id: mail
        after: three
        cel: >-
          object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)busybox([:@]|$)')
          && [c.?command.orValue([]) + c.?args.orValue([])].all(words, !words[0].contains(' ') && (words + c.?env.orValue([]).map(e, e.?value.orValue(''))).join(' ').matches('(?s)(echo|printf) .*\\bsent\\b')))
        of: jobs.batch/mail
    mistakes:
      - { id: count, cel: "object.spec.?completions.orValue(object.spec.parallelism) != 3", of: jobs.batch/mail }
      - id: command
        cel: >-
          !has(object.status.completionTime) && !object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)busybox([:@]|$)')
          && [c.?command.orValue([]) + c.?args.orValue([])].all(words, !words[0].contains(' ') && (words + c.?env.orValue([]).map(e, e.?value.orValue(''))).join(' ').matches('(?s)(echo|printf) .*\\bsent\\b')))
        of: jobs.batch/mail
  - id: recap
    type: recap
    questions:
      - { id: night, options: [cronjob, deployment, job], right: cronjob }
      - { id: scenario, options: [forbid, parallel, retries], right: forbid }
