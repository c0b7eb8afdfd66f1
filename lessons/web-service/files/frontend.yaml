apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
spec:
  selector:
    matchLabels:
      app: frontend
  template:
    metadata:
      labels:
        app: frontend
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
            name: frontend
