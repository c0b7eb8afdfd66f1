# The sidecar's request counts, so the pod reserves 1.6 CPUs.
apiVersion: v1
kind: Pod
metadata: {name: ledger}
spec:
  terminationGracePeriodSeconds: 1
  initContainers:
    - {name: shipper, image: busybox, command: [sleep, "3600"], restartPolicy: Always, resources: {requests: {cpu: 1500m}}}
  containers:
    - {name: app, image: nginx, resources: {requests: {cpu: 100m}}}
