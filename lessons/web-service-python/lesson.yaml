id: web-service-python
namespace: web-service-python
needs: [python, postgresql]
resources:
  - dockerimages.lab.drydock.dev -l name=visits
steps:
  - id: guess
    type: predict
    options: [both, variable, database]
    right: database
  - id: three-programs
    type: read
  - id: image
    type: do
    view: docker
    about: "dockerimages.lab.drydock.dev/machine:{{user}}~visits:latest"
    ask:
      - { id: user, pattern: "[a-z0-9][-a-z0-9]{2,28}[a-z0-9]", except: your-name }
    files: [files/app/app.py, files/app/Dockerfile, files/app/requirements.txt]
    commands:
      - docker build -t {{user}}/visits files/app
      - docker login -u {{user}}
      - docker push {{user}}/visits
    checks:
      - { id: built, object: "dockerimages.lab.drydock.dev/machine:{{user}}~visits:latest" }
      - { id: pushed, object: "dockerimages.lab.drydock.dev/registry:{{user}}~visits:latest" }
  - id: database
    type: do
    view: objects
    about: statefulsets.apps/db
    files: [files/db.yaml]
    commands:
      - { run: kubectl create secret generic db --from-literal=password=anchor, shown: kubectl create secret generic db ___ }
      - { run: kubectl apply -f files/db.yaml, shown: "" }
    checks:
      - { id: secret, object: secrets/db, has: [data.password] }
      - { id: ready, endpoints: db, ready: 1, port: 5432 }
  - id: web
    type: do
    problems: [not-ready, probe-restart]
    about: deployments.apps/web
    files: [files/default.conf, files/web.yaml]
    commands:
      - { run: kubectl create configmap nginx --from-file=files/default.conf, shown: "" }
      - { run: kubectl apply -f files/web.yaml, shown: "" }
    checks:
      - { id: settings, object: configmaps/nginx, has: [data.default\.conf] }
      - { id: image, object: deployments.apps/web, equals: { spec.template.spec.containers.1.image: "{{user}}/visits" } }
    mistakes:
      - { id: name, object: deployments.apps/web, equals: { spec.template.spec.containers.1.image: your-name/visits } }
    leavesRiddle: true
    covers: [web-service]
  - id: refused
    type: repair
    about: deployments.apps/web
    rows: 13
    files: [files/web.yaml]
    commands:
      - { run: kubectl logs deployment/web -c flask, shown: "" }
      - { run: kubectl apply -f files/web.yaml, shown: "" }
    checks:
      - { id: ready, podsOf: deployments.apps/web, ready: 1 }
  - id: entrance
    type: do
    about: door
    guess: guess
    files: [files/door.yaml]
    commands:
      - { run: kubectl scale deployment web --replicas=2, shown: "" }
      - { run: kubectl apply -f files/door.yaml, shown: "" }
      - { run: "curl http://localhost:{{door.status.loadBalancer.ingress.0.ports.0.port}}/visits", hasButton: true }
    objects:
      - { id: door, object: ingresses.networking.k8s.io/web }
    checks:
      - { id: two, endpoints: web, of: deployments.apps/web, all: true, ready: 2, port: 80 }
      - { id: address, object: ingresses.networking.k8s.io/web, has: [status.loadBalancer.ingress.0] }
      - { id: asked, after: two, logs: app=web, contains: "GET / HTTP", inEach: true }
    covers: [web-service]
  - id: stateless
    type: read
    covers: [web-service]
  - id: recap
    type: recap
    questions:
      - { id: cart, options: [variable, database, file], right: database }
      - { id: scenario, options: [local, database, image], right: local }
