apiVersion: v1
kind: ConfigMap
metadata:
  name: p1
