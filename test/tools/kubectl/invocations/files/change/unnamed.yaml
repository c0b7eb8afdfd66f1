apiVersion: v1
kind: ConfigMap
data: { color: green }
