{{- define "words.hello" }}hello from {{ .Chart.Name }}{{ end }}
