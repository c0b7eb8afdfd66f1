apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: photos
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 3Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: gallery
spec:
  containers:
    - name: gallery
      image: nginx:1.27
      volumeMounts:
        - name: store
          mountPath: /photos
  volumes:
    - name: store
      persistentVolumeClaim:
        claimName: photos
