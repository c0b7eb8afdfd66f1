apiVersion: v1
kind: ServiceAccount
metadata:
  name: audit-bot
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: audit-bot
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: [___]
    resources: [jobs]
    verbs: [___]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: audit-bot
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: audit-bot
subjects:
  - kind: ServiceAccount
    name: ___
    namespace: rbac
