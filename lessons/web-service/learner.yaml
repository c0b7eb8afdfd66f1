outside:
  wrong:
    - do: [kubectl expose deployment frontend --port=80]
      meets: inside
      undo: [kubectl delete service frontend]
  instead:
    - kubectl expose deployment frontend --type=NodePort --port=80
    - { passed: door }
    - { run: "curl http://localhost:{{door.spec.ports.0.nodePort}}", until: 502 Bad Gateway }
backend:
  wrong:
    - do:
        - kubectl create deployment backend --image=luksa/kubia:v1 --replicas=3
        - { passed: endpoints }
        - { run: "curl http://localhost:{{door.spec.ports.0.nodePort}}", until: This is v1 }
      meets: other-image
      undo:
        - kubectl delete deployment backend
        - { run: kubectl get pods -l app=backend, until: No resources found }
  instead:
    - kubectl create deployment backend --image=luksa/kubia:v2 --replicas=3
    - { passed: endpoints }
    - { run: "curl http://localhost:{{door.spec.ports.0.nodePort}}", until: This is v2 running in pod backend- }
helm:
  wrong:
    - do: [helm install shop ./files/chart]
      meets: one
      undo:
        - helm uninstall shop
        - { run: 'kubectl get pods -l "app in (shop-backend,shop-frontend)"', until: No resources found }
  sees: ["replicas: 2", "STATUS: deployed"]
  instead:
    - helm template shop ./files/chart --set replicas=2
    - helm install shop ./files/chart --set replicas=2
    - { passed: two }
    - kubectl get service shop-frontend
    - { run: "curl http://localhost:{{shop.spec.ports.0.nodePort}}", until: This is v2 running in pod shop-backend- }
rollback:
  sees: ["STATUS: deployed", Rollback to 1]
  instead:
    - helm upgrade shop ./files/chart --reuse-values --set tag=v9
    - { passed: broken }
    - kubectl get pods
    - helm rollback shop {{good.metadata.labels.version}}
    - helm history shop
