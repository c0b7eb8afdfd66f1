apiVersion: v1
kind: ConfigMap
metadata: { name: one, labels: { app: one } }
data: { a: "1" }
---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: two }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: three }
---
