{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: old-note}}
