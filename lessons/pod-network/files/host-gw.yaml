# Flannel sends each packet as it is, with the other node as its gateway.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-flannel-cfg
  namespace: kube-system
data:
  net-conf.json: '{ "Network": "10.244.0.0/16", "Backend": { "Type": "host-gw" } }'
