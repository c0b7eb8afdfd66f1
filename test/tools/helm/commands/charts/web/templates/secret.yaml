{{- $old := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
  annotations:
    helm.sh/resource-policy: keep
    born: {{ if $old }}{{ quote $old.metadata.annotations.born }}{{ else }}revision {{ .Release.Revision }}{{ end }}
