apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: blog
  namespace: gateway-blog
spec:
  parentRefs:
    - name: public
      namespace: gateway-infra
  hostnames: [blog.localhost]
  rules:
    - backendRefs:
        - name: blog
          port: 80
