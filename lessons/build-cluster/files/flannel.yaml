# A short manifest for Flannel, written for this lesson.
# On real machines, use Flannel's own kube-flannel.yml.
apiVersion: v1
kind: Namespace
metadata:
  name: kube-flannel
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kube-flannel-cfg
  namespace: kube-flannel
data:
  # The same range as in kubeadm init.
  net-conf.json: |
    {"Network": "10.244.0.0/16", "Backend": {"Type": "vxlan"}}
  # Tells containerd which plugin to call.
  10-flannel.conflist: |
    {"name": "pods", "cniVersion": "1.0.0",
     "plugins": [{"type": "flannel", "delegate": {"isDefaultGateway": true}}]}
---
# Flannel reads each node's range from its Node object.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: flannel
  namespace: kube-flannel
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: flannel
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: flannel
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel }
subjects:
  - { kind: ServiceAccount, name: flannel, namespace: kube-flannel }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: flannel
  namespace: kube-flannel
spec:
  selector:
    matchLabels: { app: flannel }
  template:
    metadata:
      labels: { app: flannel }
    spec:
      serviceAccountName: flannel
      hostNetwork: true
      tolerations:
        - operator: Exists
      initContainers:
        - name: copy-files
          image: ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3
          command: [sh, -c, "cp /flannel /plugins/ && cp /settings/10-flannel.conflist /networks/"]
          volumeMounts:
            - { name: settings, mountPath: /settings }
            - { name: plugins, mountPath: /plugins }
            - { name: networks, mountPath: /networks }
      containers:
        - name: flanneld
          image: ghcr.io/flannel-io/flannel:v0.28.9
          args: [--kube-subnet-mgr]
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
          volumeMounts:
            - { name: settings, mountPath: /etc/kube-flannel }
            - { name: state, mountPath: /run/flannel }
      volumes:
        - { name: settings, configMap: { name: kube-flannel-cfg } }
        - { name: plugins, hostPath: { path: /opt/cni/bin } }
        - { name: networks, hostPath: { path: /etc/cni/net.d } }
        - { name: state, hostPath: { path: /run/flannel } }
