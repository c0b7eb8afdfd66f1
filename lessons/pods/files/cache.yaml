apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  volumes:
    - name: scratch
      emptyDir: {}
  containers:
    - name: cache
      image:
      volumeMounts:
        - name:
          mountPath:
