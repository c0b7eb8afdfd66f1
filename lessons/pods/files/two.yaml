apiVersion: v1
kind: Pod
metadata:
  name: two
  labels:
    app: two
spec:
  volumes:
    - name: shared
      emptyDir: {}
  containers:
    - name: web
      image: nginx
      volumeMounts:
        - name: shared
          mountPath: /usr/share/nginx/html
    - name: helper
      image: curlimages/curl
      command: [sh, -c, "echo ... > /shared/index.html; while true; do curl -s localhost; sleep 2; done"]
      volumeMounts:
        - name: shared
          mountPath: /shared
