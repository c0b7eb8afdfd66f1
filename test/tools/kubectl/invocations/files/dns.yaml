apiVersion: v1
kind: Pod
metadata: { name: dns }
spec:
  nodeName: node-1
  containers: [{ name: main, image: coredns/coredns, ports: [{ name: dns, containerPort: 53, protocol: UDP }] }]
