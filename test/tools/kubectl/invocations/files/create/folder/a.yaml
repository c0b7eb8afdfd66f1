apiVersion: v1
kind: Pod
metadata:
  name: infolder
  labels: { app: infolder }
spec:
  containers:
    - name: main
      image: nginx:1.25
