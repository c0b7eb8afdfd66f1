apiVersion: apps/v1
kind: Deployment
metadata:
  name: docs
spec:
  replicas: 2
  selector:
    matchLabels:
      app: docs
  template:
    metadata:
      labels:
        app: docs
    spec:
      containers:
        - name: docs
          image: nginx
          readinessProbe:
            httpGet:
              path: /index.html
              port: 80
            periodSeconds: 2
          livenessProbe:
            tcpSocket:
              port: 80
            failureThreshold: 5
