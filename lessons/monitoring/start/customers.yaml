# About six orders a second. Nobody waits for the one before.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: customers
spec:
  replicas: 1
  selector:
    matchLabels:
      app: customers
  template:
    metadata:
      labels:
        app: customers
    spec:
      terminationGracePeriodSeconds: 0
      containers:
        - name: customers
          image: busybox
          command: [sh, -c, "while sleep 0.16; do wget -q -O /dev/null http://shop 2>/dev/null & done"]
