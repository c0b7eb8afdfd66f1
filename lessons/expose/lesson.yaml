id: expose
namespace: expose
start: [start/kubia.yaml]
needsSuccess: true
converts: [{ object: replicationcontrollers/kubia, to: Deployment }]
steps:
  - id: guess
    type: predict
    options: [even, first, chance]
    right: chance
  - id: why-services
    type: read
    covers: [kubectl-pod-deployment, way-reach-pods]
  - id: create
    type: do
    view: objects
    about: services/kubia-http
    commands:
      - kubectl expose deployment kubia --type=ClusterIP --name kubia-http
      - kubectl get services
    checks:
      - { id: service, object: services/kubia-http, equals: { spec.type: ClusterIP } }
      - { id: endpoints, endpoints: kubia-http, ready: 3, port: 8080 }
    mistakes:
      - { id: selector, object: services/kubia-http, equals: { spec.selector.app: kubia-http } }
    covers: [expose-clusterip-get]
  - id: endpoints
    type: observe
    about: service
    commands:
      - kubectl get endpointslices
      - { run: "kubectl get pods -l app=kubia -o custom-columns=NAME:metadata.name,IP:status.podIP", hasButton: true }
    objects:
      - { id: service, object: services/kubia-http }
      - { id: pod, object: pods -l app=kubia }
    options: [service, pods, nodes]
    right: pods
    checks:
      - { id: looked, request: { command: kubectl get, resource: endpointslices, namespace: expose } }
    covers: [same-label-endpoint]
  - id: by-name
    type: do
    view: apps
    about: service
    commands:
      - { run: "kubectl exec client -- curl -sS http://kubia-http:8080", shown: "kubectl exec client -- curl -sS http://___:8080" }
    checks:
      - { id: asked, packet: "name=kubia-http,sent=true,verdict=Delivered" }
    covers: [service-discovery, expose-by-name, reached-from-container]
  - id: balance
    type: do
    about: service
    guess: guess
    commands:
      - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS http://kubia-http:8080; done | sort | uniq -c"
        hasButton: true
    checks:
      - { id: all, logs: app=kubia, contains: "Received request from ::ffff:10.244.", inEach: true }
    covers: [expose-balance, load-balancing]
  - id: name-to-pod
    type: read
  - id: replace
    type: do
    view: objects
    about: services/web
    commands:
      - { run: kubectl expose deployment kubia --name web --port=80 --target-port=8080, shown: "" }
      - { run: kubectl delete pod -l app=kubia, shown: "" }
      - { run: "kubectl exec client -- curl -sS http://web", shown: "" }
    checks:
      - { id: web, endpoints: web, ready: 3, port: 80, of: deployments.apps/kubia }
      - { id: replaced, pods: app=kubia, ready: 3, replaced: true }
      - { id: answers, logs: app=kubia, contains: "Received request from ::ffff:10.244.", grows: true, after: replaced }
      - { id: named, after: web, packet: "name=web,sent=true,verdict=Delivered" }
    mistakes:
      - { id: client, absent: pods/client }
      - { id: port, cel: "!object.spec.ports.exists(p, p.port == 80)", of: services/web }
      - { id: target, cel: "object.spec.ports.exists(p, p.port == 80 && string(p.targetPort) != '8080')", of: services/web }
  - id: no-answer
    type: read
  - id: recap
    type: recap
    questions:
      - { id: outside, options: ["yes", "no"], right: "no" }
      - { id: scenario, options: [dns, connection, spare], right: connection }
