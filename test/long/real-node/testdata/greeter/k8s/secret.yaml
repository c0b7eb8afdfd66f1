apiVersion: v1
kind: Secret
metadata:
  name: greeting
stringData:
  GREETING: Hello from the Secret
