{{/* The labels of all objects. */}}
{{- define "web.labels" -}}
app: {{ .Chart.Name }}
{{- end }}
