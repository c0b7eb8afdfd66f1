image:
  values: { user: sailor }
  instead:
    - docker build -t {{user}}/visits files/app
    - { run: "docker login -u {{user}}", prompts: [{ at: "Password:", type: any }] }
    - docker push {{user}}/visits
  sees: [Successfully installed, Pushed]
database:
  wrong:
    - { do: [kubectl create secret generic db --from-literal=pw=anchor], meets: secret, undo: [kubectl delete secret db] }
web:
  wrong:
    - { do: [kubectl apply -f files/web.yaml], meets: name, undo: [kubectl delete deployment web --cascade=foreground] }
  first: [{ file: files/web.yaml, replace: your-name, with: "{{user}}" }]
refused:
  instead:
    - { run: kubectl logs deployment/web -c flask, until: Connection refused }
    - { file: files/web.yaml, replace: "value: localhost", with: "value: db" }
    - kubectl apply -f files/web.yaml
  sees: [psycopg.OperationalError, "5432"]
entrance:
  instead:
    - kubectl scale deployment web --replicas=2
    - kubectl apply -f files/door.yaml
    - { passed: two }
    - { run: "curl http://localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/visits", until: "variable 1, database 1" }
    # Only the first visit of the second pod has a variable of 1 again.
    - { run: "curl http://localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/visits", until: "variable 1, database" }
