apiVersion: v1
kind: LimitRange
metadata: { name: defaults }
spec:
  limits: [{ type: Container, defaultRequest: { cpu: 250m }, default: { cpu: 500m }, max: { cpu: "1" } }]
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: team }
spec:
  hard: { requests.cpu: "1", requests.storage: 5Gi, count/jobs.batch: "1" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
