kind: ConfigMap
line: ""
