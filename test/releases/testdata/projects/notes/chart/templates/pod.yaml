apiVersion: v1
kind: Pod
metadata: {name: of-chart}
spec:
  containers:
    - name: c
      image: {{ .Values.image }}
