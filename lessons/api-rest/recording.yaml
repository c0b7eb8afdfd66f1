# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  mine: mine
  mine.spec.nodeName: node-3
  name: mine
steps:
  verbose:
    - run: kubectl get pod web -v=6
      rule: d847f0
      output: |
        ~
        > I0102 06:13:28.295000       2 round_trippers.go:632] "Response" verb="GET" url="https://127.0.0.1:44579/api/v1/namespaces/api-rest/pods/web" status="200 OK" milliseconds=0
        | NAME   READY   STATUS    RESTARTS   AGE
        | web    1/1     Running   0          3s
  read:
    - run: kubectl proxy --port={{port}}
      output: |
        | Starting to serve on 127.0.0.1:8001
    - run: curl localhost:{{port}}/api/v1/namespaces/api-rest/pods/web
      rule: b117ab
      output: |
        | {
        |   "apiVersion": "v1",
        |   "kind": "Pod",
        |   "metadata": {
        ~
        |     "name": "web",
        |     "namespace": "api-rest",
        ~
        |   "status": {
        ~
        >     "podIP": "10.244.1.2",
        ~
  create:
    - run: 'curl localhost:{{port}}/api/v1/namespaces/api-rest/pods -H "Content-Type: application/yaml" --data-binary "@files/pod.yaml"'
      rule: 9a90e9
      output: |
        | {
        |   "kind": "Status",
        |   "apiVersion": "v1",
        |   "metadata": {},
        |   "status": "Failure",
        |   "message": "pods \"mine\" already exists",
        >   "reason": "AlreadyExists",
        |   "details": {
        |     "name": "mine",
        |     "kind": "pods"
        |   },
        |   "code": 409
        | }
  change:
    - run: 'curl -X PATCH localhost:{{port}}/api/v1/namespaces/api-rest/pods/{{name}} -H "Content-Type: application/merge-patch+json" -d "@files/label.json"'
      rule: ac0783
      output: |
        | {
        |   "apiVersion": "v1",
        |   "kind": "Pod",
        |   "metadata": {
        |     "name": "mine",
        |     "namespace": "api-rest",
        ~
        |     "labels": {
        >       "via": "http"
        |     },
        ~
    - run: kubectl get pods --show-labels
      rule: 4ec94d
      output: |
        | NAME   READY   STATUS    RESTARTS   AGE   LABELS
        > mine   1/1     Running   0          10s   via=http
        | web    1/1     Running   0          29s   run=web
  watch:
    - run: 'curl -N "localhost:{{port}}/api/v1/namespaces/api-rest/pods?watch=1&labelSelector=via&includeObject=None" -H "Accept: application/json;as=Table;g=meta.k8s.io;v=v1"'
      rule: 91fcf4
      output: |
        | {"type":"ADDED","object":{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"166"},"columnDefinitions":[{"name":"Name","type":"string","format":"name","description":"Name of the object, unique among its kind in a namespace.","priority":0},{"name":"Ready","type":"string","format":"","description":"How many of the pod's containers are ready.","priority":0},{"name":"Status","type":"string","format":"","description":"What the pod's containers are doing.","priority":0},{"name":"Restarts","type":"string","format":"","description":"How often containers were restarted, and whe …
        | {"type":"MODIFIED","object":{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"173"},"columnDefinitions":null,"rows":[{"cells":["mine","1/1","Terminating","0","17s","10.244.2.2","node-3","<none>","<none>"],"object":null}]}}
        | {"type":"MODIFIED","object":{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"174"},"columnDefinitions":null,"rows":[{"cells":["mine","0/1","Completed","0","17s","10.244.2.2","node-3","<none>","<none>"],"conditions":[{"type":"Completed","status":"True","reason":"Succeeded","message":"The pod has completed successfully."}],"object":null}]}}
        > {"type":"DELETED","object":{"kind":"Table","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"175"},"columnDefinitions":null,"rows":[{"cells":["mine","0/1","Completed","0","17s","10.244.2.2","node-3","<none>","<none>"],"conditions":[{"type":"Completed","status":"True","reason":"Succeeded","message":"The pod has completed successfully."}],"object":null}]}}
    - run: curl -X DELETE localhost:{{port}}/api/v1/namespaces/api-rest/pods/{{name}}
      rule: fd0bd4
      output: |
        | {
        |   "apiVersion": "v1",
        |   "kind": "Pod",
        |   "metadata": {
        |     "name": "mine",
        |     "namespace": "api-rest",
        ~
