apiVersion: apps/v1
kind: Deployment
metadata: { name: redis-leader }
spec:
  replicas: 1
  selector: { matchLabels: { app: redis, role: leader } }
  template:
    metadata: { labels: { app: redis, role: leader } }
    spec:
      containers:
        - name: redis
          image: registry.k8s.io/redis@sha256:cb111d1bd870a6a471385a4a69ad17469d326e9dd91e0e455350cacf36e1b3ee
---
apiVersion: v1
kind: Service
metadata: { name: redis-leader }
spec:
  selector: { app: redis, role: leader }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: redis-follower }
spec:
  replicas: 2
  selector: { matchLabels: { app: redis, role: follower } }
  template:
    metadata: { labels: { app: redis, role: follower } }
    spec:
      containers:
        - name: redis
          image: us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower:v2
---
apiVersion: v1
kind: Service
metadata: { name: redis-follower }
spec:
  selector: { app: redis, role: follower }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: frontend }
spec:
  replicas: 3
  selector: { matchLabels: { app: guestbook } }
  template:
    metadata: { labels: { app: guestbook } }
    spec:
      containers:
        - name: guestbook
          image: us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5
          env: [{ name: GET_HOSTS_FROM, value: dns }]
---
apiVersion: v1
kind: Service
metadata: { name: frontend }
spec:
  type: LoadBalancer
  selector: { app: guestbook }
  ports: [{ port: 8091, targetPort: 80 }]
