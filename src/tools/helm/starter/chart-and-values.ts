/** The files of a new chart that are no templates. CHART stands for its name. */
export const starterSettings: Readonly<Record<string, string>> = {
  'Chart.yaml': `apiVersion: v2
name: CHART
description: A Helm chart for Kubernetes

# application: can be installed. library: only lends named templates to other charts.
type: application

# The version of this chart. Raise it when you change the chart.
version: 0.1.0

# The version of the app. It is the image's tag, unless values.yaml names another one.
appVersion: "1.16.0"
`,
  '.helmignore': `# Files with these names are not part of the chart.
.DS_Store
.git/
.gitignore
.hg/
.svn/
.idea/
.vscode/
*.bak
*.orig
*.swp
*.tmp
*~
`,
  'values.yaml': `# The templates read these values as .Values.
# Change them for one release with --set replicaCount=2, or with -f and a file of your own.

# How many pods run. It does not count while autoscaling is on.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # Empty: the appVersion of Chart.yaml.
  tag: ""

# Secrets with the logins for private registries, e.g. [{ name: my-login }]
imagePullSecrets: []

# Objects are named RELEASE-NAME. The first value replaces NAME, the second the whole.
nameOverride: ""
fullnameOverride: ""

# The account that the pods use.
serviceAccount:
  create: true
  # Gives the pods its token.
  automount: true
  annotations: {}
  # Empty: named like the other objects.
  name: ""

podAnnotations: {}
podLabels: {}

# For the pod, e.g. { fsGroup: 2000 }
podSecurityContext: {}
# For the container, e.g. { runAsNonRoot: true, runAsUser: 1000 }
securityContext: {}

service:
  # ClusterIP, NodePort or LoadBalancer
  type: ClusterIP
  # The port of the Service, and of the container.
  port: 80

# An entrance by host and path. It needs an ingress controller.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  # e.g. [{ secretName: my-tls, hosts: [chart-example.local] }]
  tls: []

# The same with the Gateway API. It needs a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# e.g. { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 128Mi } }
resources: {}

# If this fails, the container is restarted.
livenessProbe:
  httpGet:
    path: /
    port: http
# While this fails, the pod gets no requests.
readinessProbe:
  httpGet:
    path: /
    port: http

# Lets the load decide the number of pods. It needs resources.requests.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# e.g. [{ name: settings, configMap: { name: my-settings } }]
volumes: []
# e.g. [{ name: settings, mountPath: /etc/settings }]
volumeMounts: []

# Which nodes the pods may run on.
nodeSelector: {}
tolerations: []
affinity: {}
`,
};
