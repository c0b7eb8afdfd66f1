apiVersion: apps/v1
kind: Deployment
metadata:
  name: forever
spec:
  replicas: 1
  selector:
    matchLabels:
      app: forever
  template:
    metadata:
      labels:
        app: forever
    spec:
      containers:
        - name: pi
          image: perl:5.34.0
          command: [perl, -Mbignum=bpi, -wle, print bpi(50)]
