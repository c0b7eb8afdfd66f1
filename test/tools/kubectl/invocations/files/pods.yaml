# On a node, so that a kubelet answers for them.
apiVersion: v1
kind: Pod
metadata: { name: one, labels: { app: shop } }
spec:
  nodeName: node-1
  containers: [{ name: main, image: nginx, ports: [{ name: http, containerPort: 80 }] }]
---
apiVersion: v1
kind: Pod
metadata: { name: many, labels: { app: many } }
spec:
  nodeName: node-1
  initContainers: [{ name: setup, image: busybox }]
  containers: [{ name: main, image: nginx }, { name: side, image: busybox }, { name: waiting, image: busybox }]
---
apiVersion: v1
kind: Pod
metadata: { name: chosen, annotations: { kubectl.kubernetes.io/default-container: side } }
spec:
  nodeName: node-1
  containers: [{ name: main, image: nginx }, { name: side, image: busybox }]
---
apiVersion: v1
kind: Pod
metadata: { name: mistaken, annotations: { kubectl.kubernetes.io/default-container: nobody } }
spec:
  nodeName: node-1
  containers: [{ name: main, image: nginx }, { name: side, image: busybox }]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: shop }
spec:
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec: { containers: [{ name: main, image: nginx }] }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ name: web, port: 80, targetPort: http }] }
---
apiVersion: v1
kind: Service
metadata: { name: outside }
spec: { type: ExternalName, externalName: example.com }
