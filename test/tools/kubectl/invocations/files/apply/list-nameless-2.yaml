apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: p1
      labels:
        app: p
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: p2
      labels:
        app: p
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: other
