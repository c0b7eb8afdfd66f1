# The Service selects db-0 by a label that the template lacks.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: nginx}]
---
apiVersion: v1
kind: Service
metadata: {name: primary}
spec:
  selector: {statefulset.kubernetes.io/pod-name: db-0}
  ports: [{port: 80}]
