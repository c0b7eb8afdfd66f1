apiVersion: v1
kind: Pod
metadata:
  name: news
spec:
  volumes:
    - name: pages
      emptyDir: {}
  containers:
    - name: web
      image: httpd
      volumeMounts:
        - name: pages
          mountPath: /usr/local/apache2/htdocs
    - name: writer
      image: busybox
      command: [sh, -c, "echo Hello > /out/index.html; sleep infinity"]
      volumeMounts:
        - name: pages
          mountPath: /out
