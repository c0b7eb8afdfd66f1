id: ingress
namespace: ingress
start: [start/apps.yaml]
resources: [ingressclasses.networking.k8s.io/front, dockercontainers.lab.drydock.dev/cert]
steps:
  - id: guess
    type: predict
    options: [error, nothing, works]
    right: nothing
  - id: nothing
    type: observe
    problems: [ingress-class]
    view: objects
    about: ingresses.networking.k8s.io/door
    guess: guess
    files: [files/door.yaml]
    commands:
      - { run: kubectl apply -f files/door.yaml, shown: "" }
      - kubectl get ingress
    options: [slow, nobody, services]
    right: nobody
    checks:
      - { id: stored, object: ingresses.networking.k8s.io/door }
    leavesRiddle: true
  - id: one-entrance
    type: read
    problems: [ingress-class]
    leavesRiddle: true
    covers: [ingress, rules-access-from]
  - id: host
    type: do
    about: door
    files: [files/class.yaml]
    commands:
      - { run: kubectl apply -f files/class.yaml, shown: "" }
      - { run: "curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}", hasButton: true }
      - { run: "curl http://blog.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}", hasButton: true }
    objects:
      - { id: door, object: ingresses.networking.k8s.io/door }
    checks:
      - { id: address, object: ingresses.networking.k8s.io/door, has: [status.loadBalancer.ingress.0] }
      - { id: shop, logs: app=shop, contains: shop.localhost, grows: true }
      - { id: blog, logs: app=blog, contains: blog.localhost, grows: true }
    covers: [ingress-domain-path]
  - id: path
    type: observe
    problems: [ingress-port]
    about: ingresses.networking.k8s.io/api
    files: [files/api.yaml]
    commands:
      - { run: kubectl apply -f files/api.yaml, shown: "" }
      - { run: "curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/api/items", hasButton: true, isQuoted: true }
    options: [longest, first]
    right: longest
    checks:
      - { id: served, object: ingresses.networking.k8s.io/api, has: [status.loadBalancer.ingress.0] }
    leavesRiddle: true
    covers: [ingress-domain-path]
  - id: port
    type: repair
    about: ingresses.networking.k8s.io/api
    files: [files/api.yaml]
    commands:
      - { run: kubectl apply -f files/api.yaml, shown: "" }
      - { run: "curl http://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/api/items", hasButton: true }
    checks:
      - { id: reached, logs: app=api, contains: /api, grows: true }
    keeps:
      - { id: service, object: services/api, equals: { spec.ports.0.port: 80 } }
  - id: status-codes
    type: read
    optional: true
  - id: tls
    type: do
    optional: true
    about: door
    files: [files/door.yaml]
    commands:
      - run: docker run --name cert -w /keys alpine/openssl req -x509 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.localhost -addext subjectAltName=DNS:shop.localhost
        hasButton: true
      - docker cp cert:/keys .
      - kubectl create secret tls shop --cert=keys/tls.crt --key=keys/tls.key
      - { run: kubectl apply -f files/door.yaml, shown: "" }
      - { run: "curl -k https://shop.localhost:{{door.status.loadBalancer.ingress.0.ports.1.port}}/pay", hasButton: true }
    checks:
      - { id: secret, object: secrets/shop, equals: { type: kubernetes.io/tls } }
      - id: named
        cel: object.spec.tls.exists(t, t.secretName == 'shop' && 'shop.localhost' in t.hosts)
        of: ingresses.networking.k8s.io/door
      - { id: asked, after: named, logs: app.kubernetes.io/name=lab-ingress, namespace: kube-system, contains: "https://shop.localhost", grows: true }
  - id: write
    type: do
    optional: true
    added: 1
    view: objects
    about: ingresses.networking.k8s.io/sale
    files: [files/sale.yaml]
    solution: [solutions/sale.yaml]
    examples: [files/api.yaml]
    commands:
      - { run: kubectl apply -f files/class.yaml, hasButton: true }
      - { run: kubectl apply -f files/sale.yaml, shown: "" }
      - { run: "curl http://sale.localhost:{{sale.status.loadBalancer.ingress.0.ports.0.port}}/buy/book", hasButton: true }
    objects:
      - { id: sale, object: ingresses.networking.k8s.io/sale }
    checks:
      - { id: address, object: ingresses.networking.k8s.io/sale, equals: { spec.ingressClassName: front }, has: [status.loadBalancer.ingress.0] }
      - id: routes
        after: address
        cel: >-
          object.spec.rules.exists(r, r.host == 'sale.localhost' && r.http.paths.exists(p, p.?path.orValue('/') in ['/buy', '/buy/']
          && p.backend.service.name == 'shop' && p.backend.service.port.number == 80 && p.pathType != 'Exact'))
          && (object.spec.rules.exists(r, r.host == 'sale.localhost' && r.http.paths.exists(p, p.?path.orValue('/') in ['/']
          && p.backend.service.name == 'blog' && p.backend.service.port.number == 80 && p.pathType != 'Exact'))
          || object.spec.defaultBackend.service.name == 'blog' && object.spec.defaultBackend.service.port.number == 80)
        of: ingresses.networking.k8s.io/sale
      - { id: asked, logs: app=shop, contains: sale.localhost, grows: true, after: routes }
    mistakes:
      - id: host
        cel: >-
          object.spec.rules.exists(r, r.?host.orValue('') != 'sale.localhost')
        of: ingresses.networking.k8s.io/sale
      - id: no-shop
        cel: >-
          !object.spec.rules.exists(r, r.http.paths.exists(p, p.?path.orValue('/') in ['/buy', '/buy/']
          && p.backend.service.name == 'shop'))
        of: ingresses.networking.k8s.io/sale
      - id: no-blog
        cel: >-
          object.spec.?defaultBackend.?service.?name.orValue('') != 'blog'
          && !object.spec.rules.exists(r, r.http.paths.exists(p, p.?path.orValue('/') in ['/']
          && p.backend.service.name == 'blog'))
        of: ingresses.networking.k8s.io/sale
      - id: exact
        cel: >-
          object.spec.rules.exists(r, r.http.paths.exists(p, p.pathType == 'Exact'))
        of: ingresses.networking.k8s.io/sale
      - id: port
        cel: >-
          object.spec.rules.exists(r, r.http.paths.exists(p, p.backend.service.port.?number.orValue(0) != 80))
        of: ingresses.networking.k8s.io/sale
  - id: recap
    type: recap
    questions:
      - { id: empty, options: [type, controller, pods], right: controller }
      - { id: scenario, options: [port, page, exact], right: exact }
