who:
  sees: [kubernetes-admin, "You must be logged in to the server"]
as-another:
  values: { name: intern }
  wrong:
    - { do: [kubectl get pods], meets: refused }
  sees: ['pods is forbidden: User "{{name}}" cannot list resource "pods" in API group "" in the namespace "access"']
why:
  wrong:
    - { do: [kubectl auth can-i list pods], meets: asked }
  sees: ["no\n", no role is bound to]
gates:
  sees: ["no\n", "yes\n"]
