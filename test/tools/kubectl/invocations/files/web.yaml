apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
    tier: front
spec:
  nodeName: node-1
  containers:
    - name: web
      image: nginx:1.25
      ports:
        - containerPort: 80
