{apiVersion: v1, kind: ConfigMap, metadata: {name: leaving}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: taken-over}}
