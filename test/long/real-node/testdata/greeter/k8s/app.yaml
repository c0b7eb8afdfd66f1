apiVersion: apps/v1
kind: Deployment
metadata:
  name: greeter
spec:
  selector:
    matchLabels: { app: greeter }
  template:
    metadata:
      labels: { app: greeter }
    spec:
      containers:
        - name: greeter
          image: greeter:latest
          ports: [{ containerPort: 8080 }]
          env: [{ name: DB_HOST, value: db }]
          envFrom: [{ secretRef: { name: greeting } }]
---
apiVersion: v1
kind: Service
metadata:
  name: greeter
spec:
  selector: { app: greeter }
  ports: [{ port: 80, targetPort: 8080 }]
