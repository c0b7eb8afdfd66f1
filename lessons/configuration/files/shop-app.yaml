apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - name: settings
          configMap:
            name: settings
      containers:
        - name: shop
          image: busybox
          command: [sh, -c, 'while true; do echo "variable: $COLOR, file: $(cat /settings/color)"; sleep 2; done']
          env:
            - name: COLOR
              valueFrom:
                configMapKeyRef:
                  name: settings
                  key: color
          volumeMounts:
            - name: settings
              mountPath: /settings
