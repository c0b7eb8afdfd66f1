apiVersion: apps/v1
kind: Deployment
metadata:
  name: sleepy
spec:
  replicas: 3
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: sleepy
  template:
    metadata:
      labels:
        app: sleepy
        placed: packed
    spec:
      schedulerName: bin-packing-scheduler
      terminationGracePeriodSeconds: 1
      containers:
        - name: sleepy
          image: busybox
          command: [sleep, infinity]
          resources:
            requests:
              cpu: 1000m
