apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data:
  color: blue
  shape: round
---
apiVersion: v1
kind: Secret
metadata: { name: door }
stringData: { password: open }
