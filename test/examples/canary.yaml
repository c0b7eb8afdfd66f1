apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-stable }
spec:
  replicas: 3
  selector: { matchLabels: { app: shop, track: stable } }
  template:
    metadata: { labels: { app: shop, track: stable } }
    spec:
      containers:
        - name: shop
          image: hashicorp/http-echo
          args: [-text=v1]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-canary }
spec:
  replicas: 1
  selector: { matchLabels: { app: shop, track: canary } }
  template:
    metadata: { labels: { app: shop, track: canary } }
    spec:
      containers:
        - name: shop
          image: hashicorp/http-echo
          args: [-text=v2]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 5678 }]
