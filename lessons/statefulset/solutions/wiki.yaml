apiVersion: v1
kind: Service
metadata:
  name: members
spec:
  clusterIP: None
  selector:
    app: wiki
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wiki
spec:
  serviceName: members
  replicas: 1
  selector:
    matchLabels:
      app: wiki
  template:
    metadata:
      labels:
        app: wiki
    spec:
      containers:
        - name: wiki
          image: nginx:1.27
          volumeMounts:
            - name: pages
              mountPath: /pages
  volumeClaimTemplates:
    - metadata:
        name: pages
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
