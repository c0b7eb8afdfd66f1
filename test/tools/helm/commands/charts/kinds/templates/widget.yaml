apiVersion: example.com/v1
kind: Widget
metadata:
  name: {{ .Release.Name }}
spec:
  {{ .Values.key | default "first" }}: {{ .Capabilities.APIVersions.Has "example.com/v1" }}
