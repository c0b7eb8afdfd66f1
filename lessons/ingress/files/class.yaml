apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: front
spec:
  controller: lab.drydock.dev/ingress
