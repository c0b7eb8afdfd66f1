apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: way-out
  namespace: street
spec:
  podSelector:
    matchLabels:
      role: customer
  policyTypes: [Egress] # calls that go out
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: bakery
      ports:
        - protocol: TCP
          port: 80
