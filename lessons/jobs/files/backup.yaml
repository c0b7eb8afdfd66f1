apiVersion: batch/v1
kind: Job
metadata:
  name: backup
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: backup
          image: busybox
          command: [cp, /data/shop.db, /tmp]
