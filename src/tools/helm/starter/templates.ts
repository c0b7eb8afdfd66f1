/** The beginning of a manifest. */
const head = (apiVersion: string, kind: string, name = '{{ include "CHART.fullname" . }}') => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name}
  labels:
    {{- include "CHART.labels" . | nindent 4 }}`;

/** A field that is left out while its value is empty. */
function optional(indent: number, field: string, value = `.Values.${field}`): string {
  const lines = [`{{- with ${value} }}`, `${field}:`, `  {{- toYaml . | nindent ${indent + 2} }}`, '{{- end }}'];
  return lines.map((line) => ' '.repeat(indent) + line).join('\n');
}

const metric = (name: string, value: string) => `    {{- with .Values.autoscaling.${value} }}
    - type: Resource
      resource:
        name: ${name}
        target:
          type: Utilization
          averageUtilization: {{ . }}
    {{- end }}`;

/** The templates of a new chart. CHART stands for its name. They make the same objects as those of Helm's own starter. */
export const starterTemplates: Readonly<Record<string, string>> = {
  '_helpers.tpl': `{{/* Named templates, which the manifests include. A file whose name begins with _ makes no object. */}}

{{/* The name of the app. */}}
{{- define "CHART.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The name of the objects: RELEASE-NAME. Many names in Kubernetes may have at most 63 characters. */}}
{{- define "CHART.fullname" -}}
{{- $app := .Values.nameOverride | default .Chart.Name }}
{{- $usual := printf "%s-%s" .Release.Name $app }}
{{- if contains $app .Release.Name }}{{ $usual = .Release.Name }}{{ end }}
{{- .Values.fullnameOverride | default $usual | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The chart with its version, as a label may have it. */}}
{{- define "CHART.chart" -}}
{{ print .Chart.Name "-" .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels by which the Deployment and the Service find their pods. They must never change. */}}
{{- define "CHART.selectorLabels" -}}
app.kubernetes.io/name: {{ include "CHART.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "CHART.labels" -}}
helm.sh/chart: {{ include "CHART.chart" . }}
{{ include "CHART.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The account of the pods. */}}
{{- define "CHART.serviceAccountName" -}}
{{- $usual := "default" }}
{{- if .Values.serviceAccount.create }}{{ $usual = include "CHART.fullname" . }}{{ end }}
{{- .Values.serviceAccount.name | default $usual }}
{{- end }}
`,
  'NOTES.txt': `{{- /* Helm prints this text after an installation or an upgrade. */ -}}
{{- $name := include "CHART.fullname" . -}}
{{- if .Values.httpRoute.enabled -}}
The app answers at the address of its Gateway. To see it:
  kubectl get gateways,httproutes -n {{ .Release.Namespace }}
{{- else if .Values.ingress.enabled -}}
The app answers at:
{{- range $rule := .Values.ingress.hosts }}
{{- range .paths }}
  {{ if $.Values.ingress.tls }}https{{ else }}http{{ end }}://{{ $rule.host }}{{ .path }}
{{- end }}
{{- end }}
{{- else if eq .Values.service.type "ClusterIP" -}}
To see the app, run this, and open http://127.0.0.1:8080
  kubectl port-forward -n {{ .Release.Namespace }} service/{{ $name }} 8080:{{ .Values.service.port }}
{{- else -}}
To see the address and the port of the app:
  kubectl get service -n {{ .Release.Namespace }} {{ $name }}
{{- end }}
`,
  'deployment.yaml': `${head('apps/v1', 'Deployment')}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "CHART.selectorLabels" . | nindent 6 }}
  template:
    metadata:
${optional(6, 'annotations', '.Values.podAnnotations')}
      labels:
        {{- include "CHART.labels" . | nindent 8 }}
        {{- if .Values.podLabels }}
        {{- toYaml .Values.podLabels | nindent 8 }}
        {{- end }}
    spec:
${optional(6, 'imagePullSecrets')}
      serviceAccountName: {{ include "CHART.serviceAccountName" . }}
${optional(6, 'securityContext', '.Values.podSecurityContext')}
      containers:
        - name: {{ .Chart.Name }}
${optional(10, 'securityContext')}
          image: "{{ .Values.image.repository }}:{{ default .Chart.AppVersion .Values.image.tag }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
${['livenessProbe', 'readinessProbe', 'resources', 'volumeMounts'].map((field) => optional(10, field)).join('\n')}
${['volumes', 'nodeSelector', 'affinity', 'tolerations'].map((field) => optional(6, field)).join('\n')}
`,
  'service.yaml': `${head('v1', 'Service')}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "CHART.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      protocol: TCP
      port: {{ .Values.service.port }}
      targetPort: http
`,
  'serviceaccount.yaml': `{{- if .Values.serviceAccount.create }}
${head('v1', 'ServiceAccount', '{{ include "CHART.serviceAccountName" . }}')}
${optional(2, 'annotations', '.Values.serviceAccount.annotations')}
automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`,
  'hpa.yaml': `{{- if .Values.autoscaling.enabled }}
${head('autoscaling/v2', 'HorizontalPodAutoscaler')}
spec:
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "CHART.fullname" . }}
  metrics:
${metric('cpu', 'targetCPUUtilizationPercentage')}
${metric('memory', 'targetMemoryUtilizationPercentage')}
{{- end }}
`,
  'ingress.yaml': `{{- if .Values.ingress.enabled }}
${head('networking.k8s.io/v1', 'Ingress')}
${optional(2, 'annotations', '.Values.ingress.annotations')}
spec:
  {{- if .Values.ingress.className }}
  ingressClassName: {{ .Values.ingress.className }}
  {{- end }}
${optional(2, 'tls', '.Values.ingress.tls')}
  rules:
    {{- range $rule := .Values.ingress.hosts }}
    - host: {{ quote $rule.host }}
      http:
        paths:
          {{- range $rule.paths }}
          - path: {{ .path }}
            {{- if .pathType }}
            pathType: {{ .pathType }}
            {{- end }}
            backend:
              service:
                name: {{ include "CHART.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
`,
  'httproute.yaml': `{{- if .Values.httpRoute.enabled }}
${head('gateway.networking.k8s.io/v1', 'HTTPRoute')}
${optional(2, 'annotations', '.Values.httpRoute.annotations')}
spec:
${optional(2, 'parentRefs', '.Values.httpRoute.parentRefs')}
${optional(2, 'hostnames', '.Values.httpRoute.hostnames')}
  rules:
    {{- range .Values.httpRoute.rules }}
    - backendRefs:
        - name: {{ include "CHART.fullname" $ }}
          port: {{ $.Values.service.port }}
          weight: 1
${optional(6, 'matches', '.matches')}
${optional(6, 'filters', '.filters')}
    {{- end }}
{{- end }}
`,
  'tests/test-connection.yaml': `{{- /* helm test starts this pod. The test passes if the pod ends without an error. */ -}}
${head('v1', 'Pod', '{{ include "CHART.fullname" . }}-test-connection')}
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget]
      args: ["{{ include "CHART.fullname" . }}:{{ .Values.service.port }}"]
`,
};
