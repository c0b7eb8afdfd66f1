# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  door: door
  door.status.loadBalancer.ingress.0.ports.0.port: "80"
  door.status.loadBalancer.ingress.0.ports.1.port: "443"
  sale: sale
  sale.status.loadBalancer.ingress.0.ports.0.port: "80"
steps:
  nothing:
    - run: kubectl apply -f files/door.yaml
      output: |
        | ingress.networking.k8s.io/door created
    - run: kubectl get ingress
      rule: 7640d4
      output: |
        | NAME   CLASS   HOSTS                           ADDRESS   PORTS   AGE
        > door   front   shop.localhost,blog.localhost             80      3s
  host:
    - run: kubectl apply -f files/class.yaml
      output: |
        | ingressclass.networking.k8s.io/front created
    - run: curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}
      output: |
        | This is the shop
    - run: curl http://blog.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}
      output: |
        | This is the blog
  path:
    - run: kubectl apply -f files/api.yaml
      output: |
        | ingress.networking.k8s.io/api created
    - run: curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/api/items
      rule: bd1dcd
      output: |
        | <html>
        | <head><title>503 Service Temporarily Unavailable</title></head>
        | <body>
        > <center><h1>503 Service Temporarily Unavailable</h1></center>
        | <hr><center>nginx/1.27.5</center>
        | </body>
        | </html>
  port:
    - run: kubectl apply -f files/api.yaml
      output: |
        | ingress.networking.k8s.io/api configured
    - run: curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/api/items
      output: |
        | This is the api
  tls:
    - run: docker run --name cert -w /keys alpine/openssl req -x509 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.localhost -addext subjectAltName=DNS:shop.localhost
      rule: b431ec
      output: |
        | Unable to find image 'alpine/openssl:latest' locally
        ~
        | Status: Downloaded newer image for alpine/openssl:latest
    - run: docker cp cert:/keys .
      output: |
        | Successfully copied 6.14kB to /lessons/ingress
    - run: kubectl create secret tls shop --cert=keys/tls.crt --key=keys/tls.key
      output: |
        | secret/shop created
    - run: kubectl apply -f files/door.yaml
      output: |
        | ingress.networking.k8s.io/door configured
    - run: curl -k https://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.1.port}}/pay
      output: |
        | This is the shop
  write:
    - run: kubectl apply -f files/class.yaml
      output: |
        | ingressclass.networking.k8s.io/front unchanged
    - run: kubectl apply -f files/sale.yaml
      output: |
        | ingress.networking.k8s.io/sale created
    - run: curl http://sale.localhost:{{sale.status.loadBalancer.ingress.0.ports.0.port}}/buy/book
      output: |
        | This is the shop
