apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: closed
  namespace: bakery
spec:
  podSelector: {} # all pods of the namespace
  policyTypes: [Ingress] # calls that come in; no rule allows any
