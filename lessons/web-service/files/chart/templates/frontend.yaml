apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-frontend
data:
  default.conf: |
    server {
      listen 80;
      location / {
        proxy_pass http://{{ .Release.Name }}-backend;
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-frontend
spec:
  selector:
    matchLabels:
      app: {{ .Release.Name }}-frontend
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}-frontend
    spec:
      containers:
        - name: nginx
          image: nginx
          volumeMounts:
            - name: settings
              mountPath: /etc/nginx/conf.d
      volumes:
        - name: settings
          configMap:
            name: {{ .Release.Name }}-frontend
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-frontend
spec:
  type: NodePort
  selector:
    app: {{ .Release.Name }}-frontend
  ports:
    - port: 80
