# kubectl would refuse `value: yes`, but a scene may have it. The mode is octal, as for kubectl.
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    run: web
spec:
  containers:
    - name: web
      image: nginx
      env: [{ name: DEBUG, value: yes }]
  volumes:
    - name: keys
      secret: { secretName: none, optional: true, defaultMode: 0400 }
