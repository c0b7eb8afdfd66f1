apiVersion: v1
kind: Pod
metadata: { name: one, labels: { app: web, tier: front } }
spec: { containers: [{ name: one, image: nginx, ports: [{ containerPort: 80 }] }] }
---
apiVersion: v1
kind: Pod
metadata: { name: two, labels: { app: jobs }, annotations: { note: "a: b" } }
spec:
  containers:
    - name: two
      image: busybox
      args:
        - sh
        - -c
        - |
          echo "hi: $HOME"
          sleep 10
---
apiVersion: v1
kind: Pod
metadata: { name: three, labels: { app: web } }
spec: { containers: [{ name: three, image: curlimages/curl }] }
