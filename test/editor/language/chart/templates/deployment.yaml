apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "web.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "web.labels" . | nindent 8 }}
    spec:
      containers:
        - name: web
          {{- with .Values.image }}
          image: {{ .repository }}:{{ .tag | default $.Chart.AppVersion }}
          {{- end }}
          ports:
            {{- range .Values.ports }}
            - containerPort: {{ .number }}
            {{- end }}
