apiVersion: batch/v1
kind: CronJob
metadata:
  name: tidy
spec:
  schedule: "15 4 * * *"
  timeZone: Asia/Seoul
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: tidy
              image: busybox
              command: [echo, tidied]
