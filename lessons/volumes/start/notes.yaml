apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: notes
  template:
    metadata:
      labels:
        app: notes
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: notes
          image: busybox:1.36
          command:
            - sh
            - -c
            - 'mkdir -p /data; echo "found: $(cat /data/note 2>/dev/null)"; sleep 365d'
