# The lesson begins in the default mode. Its label lets the clean-up put the settings back.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-proxy
  namespace: kube-system
  labels:
    lab.drydock.dev/lesson: kube-proxy
data:
  config.conf: "mode: iptables"
