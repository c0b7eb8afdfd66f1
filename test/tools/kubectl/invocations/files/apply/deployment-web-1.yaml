apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  strategy:
    type: RollingUpdate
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
          env:
            - name: A
              value: "1"
            - name: B
              value: "2"
          ports:
            - containerPort: 80
        - name: side
          image: busybox
          command:
            - "sleep"
            - "999"
      volumes:
        - name: v
          emptyDir: {}
