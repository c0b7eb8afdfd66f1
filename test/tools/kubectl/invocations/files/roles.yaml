apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader, namespace: harbour, labels: { made: once } }
rules:
  - { apiGroups: [""], resources: [pods, services], verbs: [get, list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers, namespace: harbour }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: ann }]
