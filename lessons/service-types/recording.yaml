# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  entry: node-1
  entry.status.addresses.0.address: 172.18.0.2
  packet: packet-2
  pod: web-787f6448b4-g5zqc
  pod.spec.nodeName: node-1
  second: node-2
  second.status.addresses.0.address: 172.18.0.3
  third: node-3
  third.status.addresses.0.address: 172.18.0.4
  web: web
  web.spec.ports.0.nodePort: "32310"
steps:
  node-port:
    - run: kubectl expose deployment web --type=NodePort --port=80 --target-port=8080
      output: |
        | service/web exposed
    - run: kubectl get services
      rule: "121502"
      output: |
        | NAME   TYPE       CLUSTER-IP       EXTERNAL-IP   PORT(S)        AGE
        > web    NodePort   10.108.160.215   <none>        80:32310/TCP   3s
    - run: curl http://localhost:{{web.spec.ports.0.nodePort}}
      output: |
        | You've hit web-787f6448b4-g5zqc
  every-node:
    - run: kubectl exec client -- curl -sS http://{{second.status.addresses.0.address}}:{{web.spec.ports.0.nodePort}}
      output: |
        | You've hit web-787f6448b4-g5zqc
    - run: kubectl exec client -- curl -sS http://{{third.status.addresses.0.address}}:{{web.spec.ports.0.nodePort}}
      output: |
        | You've hit web-787f6448b4-g5zqc
  load-balancer:
    - run: kubectl expose deployment web --name=shop --type=LoadBalancer --port={{port}} --target-port=8080
      output: |
        | service/shop exposed
    - run: kubectl get services
      rule: ceb93c
      output: |
        | NAME   TYPE           CLUSTER-IP       EXTERNAL-IP   PORT(S)          AGE
        > shop   LoadBalancer   10.104.36.246    127.0.0.1     8090:31188/TCP   3s
        | web    NodePort       10.108.160.215   <none>        80:32310/TCP     19s
    - run: curl http://127.0.0.1:{{port}}
      output: |
        | You've hit web-787f6448b4-g5zqc
  external-name:
    - run: kubectl create service externalname front --external-name=web.service-types.svc.cluster.local
      output: |
        | service/front created
    - run: kubectl exec client -- curl -sS http://front
      output: |
        | You've hit web-787f6448b4-g5zqc
  ports:
    - run: kubectl get service web -o yaml
      rule: f65756
      output: |
        | apiVersion: v1
        | kind: Service
        ~
        | spec:
        ~
        |   ports:
        >   - nodePort: 32310
        >     port: 80
        |     protocol: TCP
        >     targetPort: 8080
        |   selector:
        |     app: web
        |   sessionAffinity: None
        |   type: NodePort
        ~
  complete:
    - run: kubectl apply -f files/inner.yaml
      output: |
        | service/inner created
  write:
    - run: kubectl apply -f files/menu.yaml
      output: |
        | deployment.apps/menu created
    - run: kubectl apply -f files/kiosk.yaml
      output: |
        | service/kiosk created
