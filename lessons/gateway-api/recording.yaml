# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  blog: public-nginx
  blog.spec.ports.0.nodePort: "31163"
  preview: public-nginx
  preview.spec.ports.0.nodePort: "31163"
  proxy: public-nginx
  proxy.spec.ports.0.nodePort: "31163"
  shop: public-nginx
  shop.spec.ports.0.nodePort: "31163"
steps:
  class:
    - run: kubectl get gatewayclasses
      rule: b8df1c
      output: |
        | NAME    CONTROLLER                ACCEPTED   AGE
        > front   lab.drydock.dev/gateway   True       3s
        | nginx   lab.drydock.dev/gateway   True       3s
  gateway:
    - run: kubectl apply -f files/gateway.yaml
      output: |
        | gateway.gateway.networking.k8s.io/public created
    - run: kubectl get gateways -n gateway-infra
      rule: 9fff02
      output: |
        | NAME     CLASS   ADDRESS     PROGRAMMED   AGE
        > public   front   127.0.0.1   True         3s
    - run: curl http://shop.localhost:{{proxy.spec.ports.0.nodePort}}
      rule: 0b326b
      output: |
        | <html>
        | <head><title>404 Not Found</title></head>
        | <body>
        > <center><h1>404 Not Found</h1></center>
        | <hr><center>nginx/1.27.5</center>
        | </body>
        | </html>
  route:
    - run: kubectl apply -f files/shop.yaml
      output: |
        | httproute.gateway.networking.k8s.io/shop created
    - run: curl http://shop.localhost:{{shop.spec.ports.0.nodePort}}
      output: |
        | This is shop v1
  header:
    - run: kubectl apply -f files/preview.yaml
      output: |
        | httproute.gateway.networking.k8s.io/preview created
    - run: 'curl http://shop.localhost:{{preview.spec.ports.0.nodePort}} -H "X-Tester: beta"'
      output: |
        | This is shop v2
    - run: curl http://shop.localhost:{{preview.spec.ports.0.nodePort}}
      output: |
        | This is shop v1
  weight:
    - run: kubectl apply -f files/shop.yaml
      output: |
        | httproute.gateway.networking.k8s.io/shop configured
    - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS -H Host:shop.localhost public-nginx.gateway-infra:8480/sale; done | sort | uniq -c"
      rule: f5375e
      output: |
        |      16 This is shop v1
        >       4 This is shop v2
  status:
    - run: kubectl apply -f files/blog.yaml
      output: |
        | httproute.gateway.networking.k8s.io/blog created
    - run: kubectl describe httproute blog -n gateway-blog
      rule: 5fa8fe
      output: |
        | Name:         blog
        ~
        | Status:
        |   Parents:
        |     Conditions:
        |       Last Transition Time:  2027-01-02T06:16:33Z
        |       Message:               No listener takes HTTP routes from this namespace.
        |       Observed Generation:   1
        >       Reason:                NotAllowedByListeners
        |       Status:                False
        |       Type:                  Accepted
        |       Last Transition Time:  2027-01-02T06:16:33Z
        |       Message:
        |       Observed Generation:   1
        |       Reason:                ResolvedRefs
        |       Status:                True
        |       Type:                  ResolvedRefs
        ~
  allow:
    - run: kubectl apply -f files/gateway.yaml
      output: |
        | gateway.gateway.networking.k8s.io/public configured
    - run: curl http://blog.localhost:{{blog.spec.ports.0.nodePort}}
      output: |
        | This is the blog
