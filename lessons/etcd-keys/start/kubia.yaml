apiVersion: v1
kind: Pod
metadata:
  name: kubia
spec:
  containers:
    - name: kubia
      image: nginx
