apiVersion: batch/v1
kind: CronJob
metadata: { name: report }
spec:
  schedule: "10 1 * * *"
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: report
              image: busybox:1.36
              command: [sh, -c, date -u +"report of %F %H:%M UTC"]
