pods:
  wrong:
    - meets: pull
      do:
        - { file: files/web.yaml, from: solutions/web.yaml, replace: "guestbook-web:1", with: "guestbook-web" }
        - kubectl apply -f web.yaml
        - kubectl set image deployment/web web=guestbook-web:1
      undo:
        - kubectl delete -f web.yaml --cascade=foreground
    - meets: image
      do:
        - { file: files/web.yaml, from: solutions/web.yaml, replace: "guestbook-web:1", with: "nginx" }
        - kubectl apply -f web.yaml
      undo:
        - kubectl delete -f web.yaml --cascade=foreground
    - meets: ready
      do:
        - { file: files/web.yaml, from: solutions/web.yaml, replace: "replicas: 2", with: "replicas: 1" }
        - kubectl apply -f web.yaml
  instead:
    - { file: files/web.yaml, from: solutions/web.yaml }
    - kubectl apply -f web.yaml
service:
  also:
    - do:
        - kubectl expose deployment web --port=80 --dry-run=client -o yaml > web-service.yaml
        - kubectl apply -f web-service.yaml
        - { trial: page }
      undo:
        - kubectl delete service web
    - do:
        - kubectl expose deployment web --port=80 --type=NodePort
        - { trial: page }
      undo:
        - kubectl delete service web
  wrong:
    - meets: endpoints
      do:
        - { file: files/web-service.yaml, from: solutions/web-service.yaml, replace: "app: web", with: "app: front" }
        - kubectl apply -f web-service.yaml
    - meets: endpoints
      do:
        - { file: files/web-service.yaml, from: solutions/web-service.yaml, replace: "port: 80", with: "{ port: 80, targetPort: 8080 }" }
        - kubectl apply -f web-service.yaml
        - { trial: page, fails: "8080" }
      undo:
        - kubectl delete -f web-service.yaml --cascade=foreground
  instead:
    - { file: files/web-service.yaml, from: solutions/web-service.yaml }
    - kubectl apply -f web-service.yaml
    - { trial: page }
