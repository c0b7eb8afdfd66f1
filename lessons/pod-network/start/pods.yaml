# A caller on node-1, and a web server with a second container on node-3.
apiVersion: v1
kind: Pod
metadata:
  name: client
  labels:
    run: client
spec:
  nodeName: node-1
  containers:
    - name: client
      image: curlimages/curl
      command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  name: server
  labels:
    run: server
spec:
  nodeName: node-3
  containers:
    - name: server
      image: luksa/kubia
      ports:
        - containerPort: 8080
    - name: helper
      image: curlimages/curl
      command: [sleep, infinity]
---
# It uses the network of node-1 itself, so its tools show what the node has.
apiVersion: v1
kind: Pod
metadata:
  name: node-tools
spec:
  nodeName: node-1
  hostNetwork: true
  containers:
    - name: tools
      image: nicolaka/netshoot
      command: [sleep, infinity]
