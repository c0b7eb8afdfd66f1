apiVersion: v1
kind: Pod
metadata:
  name: pod
spec:
  containers:
    - name: a
      image: nginx
