apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx
          volumeMounts:
            - name: settings
              mountPath: /etc/nginx/conf.d
        - name: flask
          image: your-name/visits
          env:
            - name: DB_HOST
              value: localhost
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: password
          readinessProbe:
            httpGet:
              path: /ready
              port: 8000
            periodSeconds: 2
      volumes:
        - name: settings
          configMap:
            name: nginx
