apiVersion: v1
kind: {{ .Values.kind }}
metadata:
  name: {{ required "give a name" .Values.name }}
{{ .Values.line }}
