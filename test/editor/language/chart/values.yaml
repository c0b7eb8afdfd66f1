# How many pods run.
replicaCount: 2

image:
  repository: nginx
  # Empty: the chart's appVersion.
  tag: ""

ports:
  - name: http
    number: 80
