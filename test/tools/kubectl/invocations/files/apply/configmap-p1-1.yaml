apiVersion: v1
kind: ConfigMap
metadata:
  name: p1
  labels:
    app: p
