apiVersion: v1
kind: Pod
metadata:
  name: vault
  namespace: street
  labels:
    app: vault
spec:
  containers:
    - name: vault
      image: nginx
      ports:
        - name: http
          containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: vault
  namespace: street
spec:
  selector:
    app: vault
  ports:
    - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: teller
  namespace: street
  labels:
    role: teller
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
