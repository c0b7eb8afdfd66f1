apiVersion: v1
kind: Pod
metadata: { name: sick, labels: { app: sick }, annotations: { note: old } }
spec:
  nodeName: node-1
  initContainers: [{ name: setup, image: busybox }]
  containers:
    - name: app
      image: nginx
      args: [--fast]
      livenessProbe: { tcpSocket: { port: 80 } }
      readinessProbe: { tcpSocket: { port: 80 } }
    - { name: side, image: busybox:1.36, securityContext: { runAsUser: 5 } }
