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
      image: ___
      volumeMounts:
        - name: ___
          mountPath: ___
