apiVersion: 
kind: 
metadata:
  name: 
spec:
  replicas: 
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx
