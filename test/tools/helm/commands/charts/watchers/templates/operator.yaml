# The shape of kube-prometheus-stack: its first hook has an image of ingress-nginx.
apiVersion: batch/v1
kind: Job
metadata: { name: certificates, annotations: { helm.sh/hook: pre-install } }
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: "registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9" }]
---
apiVersion: v1
kind: Pod
metadata: { name: operator }
spec:
  containers: [{ name: main, image: "quay.io/prometheus-operator/prometheus-operator:v0.69.1" }]
