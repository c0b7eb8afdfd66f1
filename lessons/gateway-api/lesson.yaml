id: gateway-api
namespace: gateway-shop
start: [start/platform.yaml, start/apps.yaml]
resources: [namespaces/gateway-infra, namespaces/gateway-blog, gatewayclasses.gateway.networking.k8s.io/front]
# Calls use the node port, which is open even if the listener's port is taken.
# Each step looks it up again, because a recreated Gateway gets another one.
steps:
  - id: guess
    type: predict
    options: [refused, missing, any]
    right: missing
  - id: after-ingress
    type: read
  - id: class
    type: observe
    commands: [kubectl get gatewayclasses]
    checks:
      - { id: controller, answer: gatewayclasses.gateway.networking.k8s.io/front, path: spec.controllerName }
  - id: gateway
    type: observe
    view: objects
    about: { object: gateways.gateway.networking.k8s.io/public, namespace: gateway-infra }
    guess: guess
    files: [files/gateway.yaml]
    commands:
      - { run: kubectl apply -f files/gateway.yaml, shown: "" }
      - kubectl get gateways -n gateway-infra
      - { run: "curl http://shop.localhost:{{proxy.spec.ports.0.nodePort}}", hasButton: true }
    objects:
      - { id: proxy, object: services/public-nginx, namespace: gateway-infra }
    options: [shop, server, proxy]
    right: proxy
    checks:
      - { id: programmed, condition: Programmed, of: gateways.gateway.networking.k8s.io/public, namespace: gateway-infra }
      - { id: asked, logs: app.kubernetes.io/name=public-nginx, namespace: gateway-infra, contains: shop.localhost }
  - id: route
    type: do
    about: httproutes.gateway.networking.k8s.io/shop
    files: [files/shop.yaml]
    solution: [solutions/shop.yaml]
    commands:
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
      - { run: "curl http://shop.localhost:{{shop.spec.ports.0.nodePort}}", hasButton: true }
    objects:
      - { id: shop, object: services/public-nginx, namespace: gateway-infra }
    checks:
      - id: accepted
        cel: object.status.parents.exists(p, p.conditions.exists(c, c.type == 'Accepted' && c.status == 'True'))
        of: httproutes.gateway.networking.k8s.io/shop
      - id: rule
        after: accepted
        cel: >-
          'shop.localhost' in object.spec.hostnames
          && object.spec.rules.exists(r, r.backendRefs.exists(b, b.name == 'shop-v1' && b.port == 80))
        of: httproutes.gateway.networking.k8s.io/shop
      - { id: asked, logs: app=shop-v1, contains: shop.localhost, grows: true, after: rule }
    mistakes:
      - id: parent
        cel: >-
          !object.spec.?parentRefs.orValue([]).exists(p, p.name == 'public' && p.?namespace.orValue('') == 'gateway-infra')
        of: httproutes.gateway.networking.k8s.io/shop
      - id: port
        cel: object.spec.rules.exists(r, r.backendRefs.exists(b, b.?port.orValue(0) != 80))
        of: httproutes.gateway.networking.k8s.io/shop
      - { id: elsewhere, object: httproutes.gateway.networking.k8s.io/shop, namespace: gateway-blog }
    keeps:
      - { id: single, absent: httproutes.gateway.networking.k8s.io/blog }
    covers: [rules-access-from]
  - id: header
    type: observe
    about: httproutes.gateway.networking.k8s.io/preview
    files: [files/preview.yaml]
    commands:
      - { run: kubectl apply -f files/preview.yaml, shown: "" }
      - 'curl http://shop.localhost:{{preview.spec.ports.0.nodePort}} -H "X-Tester: beta"'
      - { run: "curl http://shop.localhost:{{preview.spec.ports.0.nodePort}}", hasButton: true }
    objects:
      - { id: preview, object: services/public-nginx, namespace: gateway-infra }
    options: [specific, older, turns]
    right: specific
    checks:
      - { id: stored, object: httproutes.gateway.networking.k8s.io/preview }
      - { id: asked, logs: app=shop-v2, contains: shop.localhost, grows: true }
  - id: weight
    type: do
    about: httproutes.gateway.networking.k8s.io/shop
    files: [files/shop.yaml]
    solution: [solutions/split.yaml]
    examples: [route]
    commands:
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
      - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS -H Host:shop.localhost public-nginx.gateway-infra:8480/sale; done | sort | uniq -c"
        hasButton: true
    checks:
      - id: split
        cel: >-
          object.spec.rules.exists(r, size(r.backendRefs) == 2 && r.backendRefs.exists(a, a.name == 'shop-v1' && a.port == 80
          && r.backendRefs.exists(b, b.name == 'shop-v2' && b.port == 80
          && b.?weight.orValue(1) > 0 && a.?weight.orValue(1) == 4 * b.?weight.orValue(1))))
        of: httproutes.gateway.networking.k8s.io/shop
      - { id: asked, logs: app=shop-v2, contains: /sale, grows: true, after: split }
    mistakes:
      - id: rules
        cel: size(object.spec.rules) > 1
        of: httproutes.gateway.networking.k8s.io/shop
      - id: ratio
        cel: >-
          object.spec.rules.exists(r, r.backendRefs.exists(a, a.name == 'shop-v1'
          && r.backendRefs.exists(b, b.name == 'shop-v2' && a.?weight.orValue(1) != 4 * b.?weight.orValue(1))))
        of: httproutes.gateway.networking.k8s.io/shop
      - id: exact
        cel: object.spec.rules.exists(r, r.matches.exists(m, m.path.type == 'Exact'))
        of: httproutes.gateway.networking.k8s.io/shop
  - id: guess-blog
    type: predict
    view: apps
    options: [error, works, stored]
    right: stored
  - id: status
    type: observe
    problems: [route-unattached]
    view: objects
    about: { object: httproutes.gateway.networking.k8s.io/blog, namespace: gateway-blog }
    guess: guess-blog
    files: [files/blog.yaml]
    commands:
      - { run: kubectl apply -f files/blog.yaml, shown: "" }
      - { run: kubectl describe httproute blog -n gateway-blog, shown: "" }
    checks:
      - { id: stored, object: httproutes.gateway.networking.k8s.io/blog, namespace: gateway-blog }
      - { id: reason, answer: httproutes.gateway.networking.k8s.io/blog, namespace: gateway-blog, path: status.parents.0.conditions.0.reason }
    leavesRiddle: true
  - id: allow
    type: repair
    about: { object: httproutes.gateway.networking.k8s.io/blog, namespace: gateway-blog }
    files: [files/gateway.yaml]
    commands:
      - { run: kubectl apply -f files/gateway.yaml, shown: "" }
      - { run: "curl http://blog.localhost:{{blog.spec.ports.0.nodePort}}", hasButton: true }
    objects:
      - { id: blog, object: services/public-nginx, namespace: gateway-infra }
    checks:
      - id: accepted
        cel: object.status.parents.exists(p, p.conditions.exists(c, c.type == 'Accepted' && c.status == 'True'))
        of: httproutes.gateway.networking.k8s.io/blog
        namespace: gateway-blog
      - { id: asked, logs: app=blog, namespace: gateway-blog, contains: blog.localhost, grows: true }
    keeps:
      - id: shop
        cel: object.status.parents.exists(p, p.conditions.exists(c, c.type == 'Accepted' && c.status == 'True'))
        of: httproutes.gateway.networking.k8s.io/shop
      - id: closed
        cel: >-
          object.spec.listeners.all(l, l.?allowedRoutes.?namespaces.?from.orValue('Same') != 'All' &&
          l.?allowedRoutes.?namespaces.?selector.?matchExpressions.orValue([]).all(e,
          e.key != 'kubernetes.io/metadata.name' ||
          e.operator == 'In' && e.values.all(v, v in ['gateway-shop', 'gateway-blog'])))
        of: gateways.gateway.networking.k8s.io/public
        namespace: gateway-infra
  - id: consent
    type: read
  - id: recap
    type: recap
    questions:
      - { id: backend, options: [class, backend, allowed], right: backend }
      - { id: scenario, options: [tenth, half, most], right: tenth }
