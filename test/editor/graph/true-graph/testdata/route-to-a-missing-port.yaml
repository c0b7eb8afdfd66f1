# The Ingress names a port that its Service lacks. The Service has a node port.
apiVersion: v1
kind: Pod
metadata: {name: menu, labels: {app: menu}}
spec:
  containers: [{name: menu, image: nginx}]
---
apiVersion: v1
kind: Service
metadata: {name: menu}
spec:
  type: NodePort
  selector: {app: menu}
  ports: [{port: 80, nodePort: 30123}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: menu}
spec:
  rules:
    - host: menu.localhost
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: menu, port: {number: 8080}}}}]
