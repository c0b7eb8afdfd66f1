account:
  values: { name: robot }
  # For a moment, the command may still reach the old pod.
  more:
    - { run: kubectl exec deployment/robot -- sh /ask/pods.sh, until: "serviceaccount:rbac:robot" }
  sees: [token, HTTP 403]
role:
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
