apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow
  namespace: bakery
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Ingress]
  ingress:
    - from:
        # One item of the list: the caller has to fit both selectors.
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: street
          podSelector:
            matchLabels:
              role: nobody
      ports:
        - port: 80
