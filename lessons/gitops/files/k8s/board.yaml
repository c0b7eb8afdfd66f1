apiVersion: apps/v1
kind: Deployment
metadata:
  name: board
spec:
  replicas: 3
  selector:
    matchLabels:
      app: board
  template:
    metadata:
      labels:
        app: board
    spec:
      containers:
        - name: board
          image: nginx:1.28
