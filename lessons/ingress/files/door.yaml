apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: door
spec:
  ingressClassName: front
  # tls:
  #   - hosts: [shop.localhost]
  #     secretName: shop
  rules:
    - host: shop.localhost
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: shop
                port:
                  number: 80
    - host: blog.localhost
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: blog
                port:
                  number: 80
