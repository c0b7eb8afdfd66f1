# The Job can start only after the ConfigMap with the lower weight.
apiVersion: batch/v1
kind: Job
metadata:
  name: a-migrate
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "10"
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: busybox
          envFrom: [{ configMapRef: { name: b-settings } }]
          command: [sh, -c, "echo migrating to $REVISION; exit {{ .Values.exit }}"]
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: b-settings
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "9"
    helm.sh/hook-delete-policy: hook-succeeded
data:
  REVISION: "{{ .Release.Revision }}"
{{- range .Values.events }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ . }}
  annotations:
    helm.sh/hook: {{ . }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: app
