host:
  instead:
    - kubectl apply -f files/class.yaml
    - { passed: address }
    - { run: "curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}", until: This is the shop }
    - { run: "curl http://blog.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}", until: This is the blog }
path:
  instead:
    - kubectl apply -f files/api.yaml
    - { run: "curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/api/items", until: 503 Service Temporarily Unavailable }
port:
  wrong:
    - do: ['kubectl patch service api --type=json -p "[{op: replace, path: /spec/ports/0/port, value: 81}]"']
      meets: service
      undo: ['kubectl patch service api --type=json -p "[{op: replace, path: /spec/ports/0/port, value: 80}]"']
  instead:
    - { file: files/api.yaml, replace: "5678", with: "80" }
    - kubectl apply -f files/api.yaml
    - { run: "curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/api/items", until: This is the api }
tls:
  wrong:
    - { do: [kubectl create secret generic shop], meets: secret, undo: [kubectl delete secret shop] }
  instead:
    - docker run --name cert -w /keys alpine/openssl req -x509 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.localhost -addext subjectAltName=DNS:shop.localhost
    - docker cp cert:/keys .
    - kubectl create secret tls shop --cert=keys/tls.crt --key=keys/tls.key
    - { file: files/door.yaml, replace: "# tls:\n  #   - hosts: [shop.localhost]\n  #     secretName", with: "tls:\n    - hosts: [shop.localhost]\n      secretName" }
    - kubectl apply -f files/door.yaml
    - { passed: named }
    - { run: "curl -k https://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.1.port}}/pay", until: This is the shop }
    # The certificate is trusted only when the controller serves it.
    - { run: "curl --cacert keys/tls.crt https://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.1.port}}/pay", until: This is the shop }
write:
  wrong:
    - do:
        - kubectl apply -f files/class.yaml
        - { file: files/sale.yaml, from: solutions/sale.yaml, replace: "      http:", with: "    - http:" }
        - kubectl apply -f files/sale.yaml
      meets: host
    - do:
        - { file: files/sale.yaml, from: solutions/sale.yaml, replace: "/buy\n            pathType: Prefix", with: "/buy\n            pathType: Exact" }
        - kubectl apply -f files/sale.yaml
      meets: exact
    - do:
        - { file: files/sale.yaml, from: solutions/sale.yaml, replace: "shop\n                port:\n                  number: 80", with: "shop\n                port:\n                  number: 5678" }
        - kubectl apply -f files/sale.yaml
      meets: port
  also:
    - do:
        - kubectl apply -f files/class.yaml
        - file: files/sale.yaml
          text: |
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: { name: sale }
            spec:
              ingressClassName: front
              defaultBackend: { service: { name: blog, port: { number: 80 } } }
              rules:
                - host: sale.localhost
                  http:
                    paths:
                      - { path: /buy, pathType: ImplementationSpecific, backend: { service: { name: shop, port: { number: 80 } } } }
        - kubectl apply -f files/sale.yaml
        - { passed: address }
        - { run: "curl http://sale.localhost:{{sale.status.loadBalancer.ingress.0.ports.0.port}}/news", until: This is the blog }
        - { run: "curl http://sale.localhost:{{sale.status.loadBalancer.ingress.0.ports.0.port}}/buy/book", until: This is the shop }
      undo: [kubectl delete ingress sale]
  instead:
    - kubectl apply -f files/class.yaml
    - { file: files/sale.yaml, from: solutions/sale.yaml }
    - kubectl apply -f files/sale.yaml
    - { passed: address }
    - { run: "curl http://sale.localhost:{{sale.status.loadBalancer.ingress.0.ports.0.port}}/news", until: This is the blog }
    - { run: "curl http://sale.localhost:{{sale.status.loadBalancer.ingress.0.ports.0.port}}/buy/book", until: This is the shop }
