apiVersion: v1
kind: Service
metadata:
  name: inner
spec:
  type: ClusterIP
  selector:
    app: ___
  ports:
    - port: ___
      targetPort: ___
