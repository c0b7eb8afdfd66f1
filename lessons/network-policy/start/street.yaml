apiVersion: v1
kind: Namespace
metadata:
  name: street
---
apiVersion: v1
kind: Pod
metadata:
  name: customer
  namespace: street
  labels:
    role: customer
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  name: stranger
  namespace: street
  labels:
    role: stranger
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
