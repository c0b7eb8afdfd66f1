node-port:
  - { of: get services, mark: NodePort }
load-balancer:
  - { of: get services, mark: LoadBalancer }
ports:
  - { of: -o yaml, show: [".. kind:", " spec:", " ports: .. type:"], mark: ["nodePort:", " port:", "targetPort:"] }
