apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: sale
spec:
  ingressClassName: front
  rules:
    - host: sale.localhost
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: blog
                port:
                  number: 80
          - path: /buy
            pathType: Prefix
            backend:
              service:
                name: shop
                port:
                  number: 80
