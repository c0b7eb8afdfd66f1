apiVersion: v1
kind: ConfigMap
metadata:
  name: c
dota:
  x: "3"
