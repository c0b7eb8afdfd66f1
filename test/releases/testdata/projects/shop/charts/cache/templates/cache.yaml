apiVersion: v1
kind: Pod
metadata:
  name: cache
  labels:
    size: {{ .Values.size }}
    colour: {{ .Values.colour }}
spec:
  containers: [{name: cache, image: nginx, readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}]
