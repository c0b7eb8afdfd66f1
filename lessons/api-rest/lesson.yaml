id: api-rest
namespace: api-rest
start: [start/web.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [never, master, curl]
    right: curl
  - id: verbose
    type: observe
    commands:
      - kubectl get pod web -v=6
    options: [get, login]
    right: get
    checks:
      - { id: asked, request: { command: kubectl get, resource: pods, namespace: api-rest } }
  - id: read
    ports:
      - { id: port, default: 8001, kubectl: proxy }
    type: do
    rows: 70
    commands:
      - { run: "kubectl proxy --port={{port}}", keepsRunning: true }
      - curl localhost:{{port}}/api/v1/namespaces/api-rest/pods/web
    checks:
      - { id: read, request: { command: "", user: kubernetes-admin, verb: get, resource: pods, namespace: api-rest, code: 200 } }
      - { id: ip, answer: pods/web, path: status.podIP }
  - id: create
    type: do
    rows: 15
    afterRestart:
      - { run: "kubectl proxy --port={{port}}", keepsRunning: true }
    view: inside
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    guess: guess
    files: [files/pod.yaml]
    ask:
      - { id: name, pattern: "[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?", except: change-me }
    commands:
      - 'curl localhost:{{port}}/api/v1/namespaces/api-rest/pods -H "Content-Type: application/yaml" --data-binary "@files/pod.yaml"'
    objects:
      - { id: mine, object: "pods/{{name}}" }
    options: [exists, failure]
    right: exists
    checks:
      - { id: created, request: { command: "", verb: create, resource: pods, namespace: api-rest, user: kubernetes-admin, code: 201 } }
      - { id: ready, condition: Ready, of: "pods/{{name}}" }
      - { id: twice, request: { command: "", verb: create, resource: pods, namespace: api-rest, code: 409 } }
    mistakes:
      - { id: unnamed, object: pods/change-me }
  - id: one-api
    type: read
    covers: [rest-kubectl-http, changes-reads-state, json-yaml-crud, json-yaml]
  - id: change
    type: do
    afterRestart:
      - { run: "kubectl proxy --port={{port}}", keepsRunning: true }
    view: request
    files: [files/label.json]
    commands:
      - run: 'curl -X PATCH localhost:{{port}}/api/v1/namespaces/api-rest/pods/{{name}} -H "Content-Type: application/merge-patch+json" -d "@files/label.json"'
        hasButton: true
      - kubectl get pods --show-labels
    checks:
      - { id: patched, request: { command: "", user: kubernetes-admin, verb: patch, resource: pods, namespace: api-rest, code: 200 } }
      - { id: label, answer: "pods/{{name}}", path: metadata.labels.via }
  - id: watch
    type: do
    afterRestart:
      - { run: "kubectl proxy --port={{port}}", keepsRunning: true }
    view: inside
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    commands:
      - { run: 'curl -N "localhost:{{port}}/api/v1/namespaces/api-rest/pods?watch=1&labelSelector=via&includeObject=None" -H "Accept: application/json;as=Table;g=meta.k8s.io;v=v1"', keepsRunning: true, hasButton: true }
      - { run: "curl -X DELETE localhost:{{port}}/api/v1/namespaces/api-rest/pods/{{name}}", shown: "" }
    options: [again, told]
    right: told
    checks:
      - { id: watching, request: { user: kubernetes-admin, verb: watch, resource: pods, namespace: api-rest, labelSelector: via } }
      - { id: deleted, request: { command: "", user: kubernetes-admin, verb: delete, resource: pods, namespace: api-rest, code: 200 } }
      - { id: gone, cel: "!objects.exists(p, p.metadata.name == '{{name}}')", of: pods, after: watching, inOrder: true }
    mistakes:
      - { id: kubectl, request: { command: kubectl delete, resource: pods, namespace: api-rest } }
  - id: versions
    type: read
    covers: [watch-2]
  - id: recap
    type: recap
    questions:
      - { id: tool, options: [shell, http], right: http }
      - { id: scenario, options: [group, kind, method], right: group }
