# The accounts of a real Prometheus and a real Grafana on your machine. They can't change objects or read Secrets.
# Only for the lab: on a real cluster, nodes/proxy would also allow running commands in pods.
apiVersion: v1
kind: Namespace
metadata:
  name: monitoring
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: outside-prometheus
  namespace: monitoring
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: outside-prometheus
rules:
  - apiGroups: [""]
    resources: [nodes, pods]
    verbs: [list, watch]
  # Your machine can't reach the addresses of pods, so the API server passes its requests on.
  - apiGroups: [""]
    resources: [nodes/proxy, pods/proxy]
    verbs: [get]
  # For /federate of the lab's own Prometheus.
  - apiGroups: [""]
    resources: [services/proxy]
    resourceNames: ["prometheus:9090"]
    verbs: [get]
  - nonResourceURLs: [/metrics]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: outside-prometheus
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: outside-prometheus }
subjects:
  - { kind: ServiceAccount, name: outside-prometheus, namespace: monitoring }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: outside-grafana
  namespace: monitoring
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: outside-grafana
  namespace: monitoring
rules:
  - apiGroups: [""]
    resources: [services/proxy]
    resourceNames: ["prometheus:9090"]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: outside-grafana
  namespace: monitoring
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: outside-grafana }
subjects:
  - { kind: ServiceAccount, name: outside-grafana, namespace: monitoring }
