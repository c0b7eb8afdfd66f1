# The first app: a Deployment keeps two pods with a small web server alive.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hello
spec:
  replicas: 2
  selector:
    matchLabels:
      app: hello
  template:
    metadata:
      labels:
        app: hello
    spec:
      containers:
        - name: hello
          image: lab.drydock.dev/hello # only the lab has this image
          ports:
            - containerPort: 8080
---
# A Service gives both pods one address. With the type NodePort, your browser can reach it.
apiVersion: v1
kind: Service
metadata:
  name: hello
spec:
  type: NodePort
  selector:
    app: hello
  ports:
    - port: 8080
