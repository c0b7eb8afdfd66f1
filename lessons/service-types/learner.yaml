node-port:
  wrong:
    - { do: ["kubectl create service clusterip web --tcp=80:8080"], meets: inside, undo: [kubectl delete service web] }
every-node:
  wrong:
    - { do: ["kubectl exec client -- curl -sS http://web"], meets: service }
load-balancer:
  wrong:
    - { do: [kubectl create service clusterip shop --tcp=80], meets: type, undo: [kubectl delete service shop] }
external-name:
  wrong:
    - { do: ["kubectl exec client -- curl -sS -m 1 http://front"], meets: type }
    - do:
        - kubectl create service externalname front --external-name=web.service-types.svc.cluster.local
        - kubectl exec client -- curl -sS http://web
      meets: asked
      undo: [kubectl delete service front]
  also:
    - do:
        - kubectl create service externalname front --external-name=web.service-types.svc.cluster.local
        - kubectl exec client -- curl -sS http://front.service-types.svc.cluster.local
      undo: [kubectl delete service front]
complete:
  first:
    - { file: files/inner.yaml, replace: "app: ___", with: "app: web" }
    - { file: files/inner.yaml, replace: "- port: ___", with: "- port: 3000" }
    - { file: files/inner.yaml, replace: "targetPort: ___", with: "targetPort: 8080" }
write:
  wrong:
    - do:
        - kubectl apply -f files/menu.yaml
        - { file: files/kiosk.yaml, from: solutions/kiosk.yaml, replace: "      nodePort: 30071\n", with: "" }
        - kubectl apply -f files/kiosk.yaml
      meets: node-port
    - do:
        - { file: files/kiosk.yaml, from: solutions/kiosk.yaml, replace: "app: menu", with: "app: kiosk" }
        - kubectl apply -f files/kiosk.yaml
      meets: selector
    - do:
        - { file: files/kiosk.yaml, from: solutions/kiosk.yaml, replace: "      targetPort: 5678\n", with: "" }
        - kubectl apply -f files/kiosk.yaml
      meets: target
  also:
    - do:
        - kubectl apply -f files/menu.yaml
        - file: files/kiosk.yaml
          text: |
            apiVersion: v1
            kind: Service
            metadata: { name: kiosk, labels: { team: store } }
            spec:
              type: NodePort
              selector: { app: menu }
              ports:
                - { name: outside, port: 5678, nodePort: 30071 }
                - { name: inside, port: 80, targetPort: http }
        - kubectl apply -f files/kiosk.yaml
      undo: [kubectl delete service kiosk, kubectl delete deployment menu --cascade=foreground]
  instead:
    - kubectl apply -f files/menu.yaml
    - { file: files/kiosk.yaml, from: solutions/kiosk.yaml }
    - kubectl apply -f files/kiosk.yaml
