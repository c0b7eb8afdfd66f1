apiVersion: batch/v1
kind: CronJob
metadata:
  name: tidy
spec:
  schedule: "___"
  timeZone: Asia/Seoul
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: ___
          containers:
            - name: tidy
              image: busybox
              command: [echo, tidied]
