apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: l1
  - apiVersion: v1
    kind: Service
    metadata:
      name: l2
    spec:
      ports:
        - port: 80
      selector:
        a: b
