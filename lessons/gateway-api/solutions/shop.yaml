apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
  namespace: gateway-shop
spec:
  parentRefs:
    - name: public
      namespace: gateway-infra
  hostnames: [shop.localhost]
  rules:
    - backendRefs:
        - name: shop-v1
          port: 80
