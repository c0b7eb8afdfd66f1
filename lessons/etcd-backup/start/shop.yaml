# A pod that shows whether the cluster was restarted, and the shop that the learner loses.
apiVersion: v1
kind: Pod
metadata:
  name: witness
  labels:
    app: witness
spec:
  containers:
    - name: nginx
      image: nginx
---
apiVersion: v1
kind: Namespace
metadata:
  name: bookshop
---
apiVersion: v1
kind: Secret
metadata:
  name: payment
  namespace: bookshop
stringData:
  key: only-in-this-cluster
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: bookshop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx
          envFrom:
            - secretRef:
                name: payment
