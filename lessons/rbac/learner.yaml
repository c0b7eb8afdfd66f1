account:
  values: { name: robot }
  # For a moment, the command may still reach the old pod.
  more:
    - { run: kubectl exec deployment/robot -- sh /ask/pods.sh, until: "serviceaccount:rbac:{{name}}" }
  sees: [token, HTTP 403]
role:
  wrong:
    - do: [kubectl create role reader --verb=get --resource=pods]
      meets: lists
      undo: [kubectl delete role reader]
  sees: [cannot list]
bind:
  wrong:
    - do: [kubectl create rolebinding reads --role=reader --user=robot]
      meets: user
      undo: [kubectl delete rolebinding reads]
    - do: ["kubectl create rolebinding reads --clusterrole=edit --serviceaccount=rbac:robot"]
      meets: delete
      undo: [kubectl delete rolebinding reads]
  more:
    - { run: kubectl exec deployment/robot -- sh /ask/pods.sh, until: HTTP 200 }
  sees: [in the namespace "rbac-shop"]
least:
  wrong:
    - do: ["kubectl create rolebinding all --clusterrole=admin --group=system:serviceaccounts -n rbac-shop"]
      meets: secrets
      undo: [kubectl delete rolebinding all -n rbac-shop]
complete:
  wrong:
    - do:
        - { file: files/audit-bot.yaml, from: solutions/audit-bot.yaml, replace: "[batch]", with: "[batch/v1]" }
        - kubectl apply -f files/audit-bot.yaml
      meets: group
  first:
    - { file: files/audit-bot.yaml, from: solutions/audit-bot.yaml }
write:
  also:
    - do:
        - file: files/deploy-bot.yaml
          text: |
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: { name: deploy-bot, namespace: rbac }
            rules:
              - { apiGroups: [apps], resources: [deployments], verbs: [patch] }
              - { apiGroups: [apps], resources: [deployments], verbs: [get] }
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: { name: deploy-bot }
            roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: deploy-bot }
            subjects: [{ kind: User, name: "system:serviceaccount:rbac:deploy-bot" }]
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: { name: deploy-bot }
        - kubectl apply -f files/deploy-bot.yaml
      undo: [kubectl delete -f files/deploy-bot.yaml]
  wrong:
    - do:
        - { file: files/deploy-bot.yaml, from: solutions/deploy-bot.yaml, replace: "  kind: Role\n", with: "  kind: ClusterRole\n" }
        - kubectl apply -f files/deploy-bot.yaml
      meets: reference
      undo: [kubectl delete rolebinding deploy-bot]
    - do:
        - { file: files/deploy-bot.yaml, from: solutions/deploy-bot.yaml, replace: "namespace: rbac", with: "namespace: default" }
        - kubectl apply -f files/deploy-bot.yaml
      meets: subject
    - do:
        - { file: files/deploy-bot.yaml, from: solutions/deploy-bot.yaml, replace: "[apps]", with: "[apps/v1]" }
        - kubectl apply -f files/deploy-bot.yaml
      meets: group
    - do:
        - { file: files/deploy-bot.yaml, from: solutions/deploy-bot.yaml, replace: "get, patch", with: "get, patch, delete" }
        - kubectl apply -f files/deploy-bot.yaml
      meets: verbs
  first:
    - { file: files/deploy-bot.yaml, from: solutions/deploy-bot.yaml }
