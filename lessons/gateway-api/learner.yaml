class:
  sees: [lab.drydock.dev/gateway]
gateway:
  sees: [PROGRAMMED, <center>nginx]
  instead:
    - kubectl apply -f files/gateway.yaml
    - { passed: programmed }
    - kubectl get gateways -n gateway-infra
    - { run: "curl http://shop.localhost:{{proxy.spec.ports.0.nodePort}}", until: 404 Not Found }
route:
  wrong:
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "namespace: gateway-shop", with: "namespace: gateway-blog" }
        - kubectl apply -f files/shop.yaml
      meets: elsewhere
      undo: [kubectl delete httproute shop -n gateway-blog]
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "name: shop\n", with: "name: blog\n" }
        - kubectl apply -f files/shop.yaml
      meets: single
      undo: [kubectl delete httproute blog]
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "      namespace: gateway-infra\n", with: "" }
        - kubectl apply -f files/shop.yaml
      meets: parent
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "port: 80", with: "port: 5678" }
        - kubectl apply -f files/shop.yaml
      meets: port
  instead:
    - { file: files/shop.yaml, from: solutions/shop.yaml }
    - kubectl apply -f files/shop.yaml
    - { passed: rule }
    - { run: "curl http://shop.localhost:{{shop.spec.ports.0.nodePort}}", until: This is shop v1 }
header:
  instead:
    - kubectl apply -f files/preview.yaml
    - { run: 'curl http://shop.localhost:{{preview.spec.ports.0.nodePort}} -H "X-Tester: beta"', until: This is shop v2 }
    - { run: "curl http://shop.localhost:{{preview.spec.ports.0.nodePort}}", until: This is shop v1 }
weight:
  wrong:
    - do:
        - { file: files/shop.yaml, from: solutions/split.yaml, replace: "weight: 80\n", with: "weight: 80\n    - backendRefs:\n" }
        - kubectl apply -f files/shop.yaml
      meets: rules
    - do:
        - { file: files/shop.yaml, from: solutions/split.yaml, replace: "          weight: 80\n", with: "" }
        - kubectl apply -f files/shop.yaml
      meets: ratio
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "- backendRefs:", with: "- matches: [{ path: { type: Exact, value: / } }]\n      backendRefs:" }
        - kubectl apply -f files/shop.yaml
      meets: exact
  also:
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "- name: shop-v1", with: "- { name: shop-v2, port: 80 }\n        - weight: 4\n          name: shop-v1" }
        - kubectl apply -f files/shop.yaml
        - { passed: split }
        - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS -H Host:shop.localhost public-nginx.gateway-infra:8480/sale; done | sort | uniq -c"
          until: 16 This is shop v1
      undo:
        - { file: files/shop.yaml, from: solutions/shop.yaml }
        - kubectl apply -f files/shop.yaml
  instead:
    - { file: files/shop.yaml, from: solutions/split.yaml }
    - kubectl apply -f files/shop.yaml
    - { passed: split }
    - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS -H Host:shop.localhost public-nginx.gateway-infra:8480/sale; done | sort | uniq -c"
      until: 16 This is shop v1
status:
  instead:
    - kubectl apply -f files/blog.yaml
    - { run: kubectl describe httproute blog -n gateway-blog, until: NotAllowedByListeners }
allow:
  wrong:
    - do:
        - { file: files/gateway.yaml, replace: "[gateway-shop]", with: "[gateway-shop, default]" }
        - kubectl apply -f files/gateway.yaml
      meets: closed
      undo: [{ file: files/gateway.yaml, replace: ", default]", with: "]" }, kubectl apply -f files/gateway.yaml]
    - do:
        - { file: files/gateway.yaml, replace: "from: Selector", with: "from: All" }
        - kubectl apply -f files/gateway.yaml
      meets: closed
      undo: [{ file: files/gateway.yaml, replace: "from: All", with: "from: Selector" }]
    - do:
        - { file: files/gateway.yaml, replace: "[gateway-shop]", with: "[gateway-blog]" }
        - kubectl apply -f files/gateway.yaml
      meets: shop
      undo: [{ file: files/gateway.yaml, replace: "[gateway-blog]", with: "[gateway-shop]" }]
  instead:
    - { file: files/gateway.yaml, replace: "[gateway-shop]", with: "[gateway-shop, gateway-blog]" }
    - kubectl apply -f files/gateway.yaml
    - { run: "curl http://blog.localhost:{{blog.spec.ports.0.nodePort}}", until: This is the blog }
