id: web-service
namespace: web-service
steps:
  - id: guess
    type: predict
    options: [restart, name]
    right: name
  - id: nginx-in-front
    type: read
  - id: frontend
    type: do
    problems: [service-no-pods]
    view: objects
    about: deployments.apps/frontend
    files: [files/default.conf, files/frontend.yaml]
    commands:
      - kubectl create service clusterip backend --tcp=80:8080
      - { run: kubectl create configmap frontend --from-file=files/default.conf, shown: "" }
      - { run: kubectl apply -f files/frontend.yaml, shown: "" }
    checks:
      - { id: name, object: services/backend, equals: { spec.ports.0.port: 80, spec.ports.0.targetPort: 8080 } }
      - { id: settings, object: configmaps/frontend, has: [data.default\.conf] }
      - { id: running, after: name, podsOf: deployments.apps/frontend, ready: 1 }
    covers: [web-service]
  - id: outside
    type: observe
    problems: [service-no-pods]
    about: door
    commands:
      - { run: kubectl expose deployment frontend --type=NodePort --port=80, shown: "" }
      - { run: "curl http://localhost:{{door.spec.ports.0.nodePort}}", shown: "" }
    objects:
      - { id: door, object: services/frontend }
      - { id: front, object: pods -l app=frontend }
    options: [entrance, nginx, backend]
    right: nginx
    checks:
      - { id: door, object: services/frontend, equals: { spec.type: NodePort } }
      - { id: asked, logs: app=frontend, contains: "GET / HTTP", grows: true }
    mistakes:
      - { id: inside, object: services/frontend, equals: { spec.type: ClusterIP } }
  - id: backend
    type: do
    about: services/backend
    guess: guess
    commands:
      - { run: kubectl create deployment backend --image=luksa/kubia:v2 --replicas=3, shown: "" }
      - { run: "curl http://localhost:{{door.spec.ports.0.nodePort}}", hasButton: true }
    checks:
      - { id: image, object: deployments.apps/backend, equals: { spec.template.spec.containers.0.image: "luksa/kubia:v2" } }
      - { id: endpoints, endpoints: backend, of: deployments.apps/backend, all: true, ready: 3, port: 80, updated: true }
      - { id: asked, logs: app=backend, contains: Received request, grows: true }
    mistakes:
      - { id: other-image, cel: "!object.spec.template.spec.containers[0].image.endsWith('luksa/kubia:v2')", of: deployments.apps/backend }
    covers: [web-service]
  - id: tiers
    type: read
    covers: [web-service]
  - id: helm
    type: do
    about: shop
    rows: 16
    files: [files/chart/templates/backend.yaml, files/chart/values.yaml]
    commands:
      - helm template shop ./files/chart --set replicas=2
      - helm install shop ./files/chart --set replicas=2
      - { run: kubectl get service shop-frontend, shown: "" }
      - { run: "curl http://localhost:{{shop.spec.ports.0.nodePort}}", shown: "" }
    objects:
      - { id: shop, object: services/shop-frontend }
      - { id: working, object: "secrets -l owner=helm,name=shop,status=deployed" }
    checks:
      - { id: release, object: secrets/sh.helm.release.v1.shop.v1 }
      - { id: two, endpoints: shop-backend, of: deployments.apps/shop-backend, all: true, ready: 2, port: 80 }
      - { id: asked, logs: app=shop-backend, contains: Received request, grows: true }
    mistakes:
      - { id: one, object: deployments.apps/shop-backend, equals: { spec.replicas: 1 } }
    covers: [helm]
  - id: rollback
    type: do
    about: deployments.apps/shop-backend
    rows: 16
    commands:
      - helm upgrade shop ./files/chart --reuse-values --set tag=v9
      - { run: kubectl get pods, shown: "" }
      - helm rollback shop {{good.metadata.labels.version}}
      - helm history shop
    objects:
      - id: good # revision 1, if the release was installed again
        object: secrets -l owner=helm,name=shop
        prefer: object.metadata.uid == '{{working.metadata.uid}}'
    checks:
      - { id: broken, event: Failed, about: pods/shop-backend-, contains: Failed to pull image }
      - { id: revision, after: broken, object: secrets/sh.helm.release.v1.shop.v3 }
      - id: back
        after: revision
        object: deployments.apps/shop-backend
        equals:
          spec.template.spec.containers.0.image: "luksa/kubia:v2"
          spec.replicas: 2
          status.replicas: 2
          status.updatedReplicas: 2
          status.readyReplicas: 2
    covers: [helm]
  - id: recap
    type: recap
    questions:
      - { id: gone, options: [stop, unhealed, nothing], right: nothing }
      - { id: scenario, options: [path, name, ip], right: path }
