apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: preview
  namespace: gateway-shop
spec:
  parentRefs:
    - name: public
      namespace: gateway-infra
  hostnames: [shop.localhost]
  rules:
    - matches:
        - headers:
            - name: X-Tester
              value: beta
      backendRefs:
        - name: shop-v2
          port: 80
