# The shape of an ingress controller's chart.
apiVersion: v1
kind: Service
metadata: { name: door }
spec: { type: LoadBalancer, selector: { app: door }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: door }
spec:
  selector: { matchLabels: { app: door } }
  template:
    metadata: { labels: { app: door } }
    spec:
      containers:
        - name: main
          image: {{ .Values.image | default "traefik:v3.7.11" }}
