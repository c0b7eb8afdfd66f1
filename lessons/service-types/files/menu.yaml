apiVersion: apps/v1
kind: Deployment
metadata:
  name: menu
spec:
  replicas: 1
  selector:
    matchLabels:
      app: menu
  template:
    metadata:
      labels:
        app: menu
    spec:
      containers:
        - name: menu
          image: hashicorp/http-echo
          args: [-text=This is the menu]
          ports:
            - name: http
              containerPort: 5678
