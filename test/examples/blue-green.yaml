apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-blue }
spec:
  replicas: 2
  selector: { matchLabels: { app: shop, colour: blue } }
  template:
    metadata: { labels: { app: shop, colour: blue } }
    spec:
      containers:
        - name: shop
          image: hashicorp/http-echo
          args: [-text=blue]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-green }
spec:
  replicas: 2
  selector: { matchLabels: { app: shop, colour: green } }
  template:
    metadata: { labels: { app: shop, colour: green } }
    spec:
      containers:
        - name: shop
          image: hashicorp/http-echo
          args: [-text=green]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop, colour: blue }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  rules:
    - host: shop.localhost
      http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }]
