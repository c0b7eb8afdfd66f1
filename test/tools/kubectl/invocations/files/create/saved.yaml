apiVersion: v1
kind: ConfigMap
metadata: { name: saved }
data: { b: "<&>", a: "x" }
