apiVersion: batch/v1
kind: Job
metadata: { name: squares }
spec:
  completionMode: Indexed
  completions: 5
  parallelism: 2
  ttlSecondsAfterFinished: 600
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: square
          image: busybox:1.36
          command: [sh, -c, 'sleep 3; echo "$JOB_COMPLETION_INDEX squared is $((JOB_COMPLETION_INDEX * JOB_COMPLETION_INDEX))"']
