# One container has finished and one runs, so kubectl says NotReady and 1/2.
apiVersion: batch/v1
kind: Job
metadata: {name: export}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - {name: work, image: busybox, command: ["true"]}
        - {name: helper, image: busybox, command: [sleep, "3600"]}
