apiVersion: batch/v1
kind: Job
metadata:
  name: mail
spec:
  completions: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: mail
          image: busybox
          command: [echo, sent]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: digest
spec:
  schedule: "30 18 * * *"
  timeZone: Asia/Seoul
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: digest
              image: busybox
              command: [echo, sent]
