status:
  more: [{ run: kubectl get pods, until: ImagePullBackOff }]
events:
  wrong:
    - { do: [kubectl describe pod web], meets: ready }
    - { do: ["kubectl set image pod/web web=nginx:1.27", kubectl wait --for=condition=Ready pod/web], meets: version }
  sees: [not found]
previous:
  sees: [worker started, cannot read order 4757]
  instead:
    - kubectl logs worker
    - { run: kubectl logs worker --previous, until: fatal }
inside:
  sees: [executable file not found, ":9090"]
service:
  wrong:
    - do: [{ run: kubectl edit service notes, replace: " port: 80", with: " port: 9090" }]
      meets: port
      undo: [{ run: kubectl edit service notes, replace: " port: 9090", with: " port: 80" }]
  instead:
    - kubectl exec client -- curl -sS http://notes
    - kubectl describe service notes
    - { run: kubectl edit service notes, replace: "targetPort: 8080", with: "targetPort: 9090" }
  sees: [Failed to connect, ":8080"]
own:
  wrong:
    - do:
        - kubectl apply -f files/orders.yaml
        - { run: kubectl describe pods -l app=orders, until: FailedScheduling }
      meets: placed
    - do:
        - { file: files/orders.yaml, replace: "      nodeSelector:\n        rack: r17\n", with: "" }
        - kubectl apply -f files/orders.yaml
        - { run: kubectl logs -l app=orders, until: SHOP_NAME is not set }
      meets: ready
    - do:
        - { file: files/orders.yaml, replace: SHOPNAME, with: SHOP_NAME }
        - kubectl apply -f files/orders.yaml
        - { passed: ready }
      meets: answers
      undo:
        - kubectl delete -f files/orders.yaml --cascade=foreground
        - { file: files/orders.yaml, from: files/orders.yaml }
  also:
    - do:
        - kubectl apply -f files/orders.yaml
        - kubectl label node node-1 rack=r17
        - kubectl set env deployment/orders SHOP_NAME=Harbour
        - kubectl delete service orders
        - kubectl expose deployment orders --port=80
      undo:
        - kubectl delete -f files/orders.yaml --cascade=foreground
        - kubectl label node node-1 rack-
  instead:
    - kubectl apply -f files/orders.yaml
    - { run: kubectl describe pods -l app=orders, until: FailedScheduling }
    - { file: files/orders.yaml, replace: "      nodeSelector:\n        rack: r17\n", with: "" }
    - kubectl apply -f files/orders.yaml
    - { run: kubectl logs -l app=orders, until: SHOP_NAME is not set }
    - { file: files/orders.yaml, replace: "SHOPNAME", with: "SHOP_NAME" }
    - kubectl apply -f files/orders.yaml
    - { passed: ready }
    - kubectl describe service orders
    - { file: files/orders.yaml, from: solutions/orders.yaml }
    - kubectl apply -f files/orders.yaml
