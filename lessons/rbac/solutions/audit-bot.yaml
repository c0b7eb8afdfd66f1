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
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list]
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
    name: audit-bot
    namespace: rbac
