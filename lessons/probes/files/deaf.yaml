apiVersion: v1
kind: Pod
metadata:
  name: deaf
  annotations:
    # Only this lab needs it. On a real cluster, every pod stops like this.
    lab.drydock.dev/strict-init: "true"
spec:
  terminationGracePeriodSeconds: 10
  containers:
    - name: main
      image: busybox
      command: [sleep, infinity]
