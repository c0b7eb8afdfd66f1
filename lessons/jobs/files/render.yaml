apiVersion: batch/v1
kind: Job
metadata:
  name: render
spec:
  completions: 1
  parallelism: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: render
          image: busybox
          command: [sh, -c, "sleep 3; echo one picture is done"]
