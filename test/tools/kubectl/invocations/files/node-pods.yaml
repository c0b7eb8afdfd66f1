apiVersion: v1
kind: Pod
metadata: { name: bare, labels: { app: bare } }
spec: { nodeName: node-1, containers: [{ name: main, image: nginx }] }
---
apiVersion: v1
kind: Pod
metadata: { name: cache, labels: { app: cache } }
spec:
  nodeName: node-1
  containers: [{ name: main, image: nginx }]
  volumes: [{ name: data, emptyDir: {} }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec: { containers: [{ name: main, image: nginx }] }
