apiVersion: v1
kind: ConfigMap
metadata:
  name: mail-settings
data:
  sender: shop
---
apiVersion: v1
kind: Secret
metadata:
  name: mail-login
stringData:
  password: practice
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mail
  template:
    metadata:
      labels:
        app: mail
    spec:
      containers:
        - name: mail
          image: nginx
          env:
            - name: SENDER
              valueFrom:
                configMapKeyRef:
                  name: mail-settings
                  key: sender
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: ___
                  key: ___
