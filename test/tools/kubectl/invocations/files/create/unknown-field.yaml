apiVersion: v1
kind: Pod
metadata:
  name: extra
  labels: { app: extra }
spec:
  colour: blue
  containers:
    - name: main
      image: nginx:1.25
