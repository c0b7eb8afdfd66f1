apiVersion: v1
kind: Service
metadata:
  name: l2
spec:
  ports:
    - port: 81
  selector:
    a: null
    c: d
