apiVersion: apps/v1
kind: DaemonSet
metadata: { name: log-agent }
spec:
  selector: { matchLabels: { app: log-agent } }
  template:
    metadata: { labels: { app: log-agent } }
    spec:
      containers:
        - name: agent
          image: busybox:1.36
          command: [sh, -c, 'touch /logs/shop.log; tail -f /logs/shop.log | while read line; do echo "$NODE: $line"; done']
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
          volumeMounts: [{ name: logs, mountPath: /logs }]
      volumes: [{ name: logs, hostPath: { path: /var/log/apps, type: DirectoryOrCreate } }]
---
apiVersion: v1
kind: Pod
metadata: { name: shop }
spec:
  nodeName: node-2
  containers:
    - name: shop
      image: busybox:1.36
      command: [sh, -c, sleep 2; echo sold a book >> /logs/shop.log; sleep 3600]
      volumeMounts: [{ name: logs, mountPath: /logs }]
  volumes: [{ name: logs, hostPath: { path: /var/log/apps, type: DirectoryOrCreate } }]
