apiVersion: v1
kind: Service
metadata:
  name: kiosk
spec:
  type: NodePort
  selector:
    app: menu
  ports:
    - port: 80
      targetPort: 5678
      nodePort: 30071
