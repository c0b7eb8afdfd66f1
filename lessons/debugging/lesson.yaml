id: debugging
added: 2
namespace: debugging
start: [start/client.yaml]
broken: [start/apps.yaml]
# A learner may satisfy the node selector of orders by labelling a node.
nodeLabels: [rack]
needsSuccess: true
steps:
  - id: guess
    type: predict
    problems: [image-tag]
    leavesRiddle: true
    options: [all, current, crashed]
    right: current
  - id: method
    type: read
    problems: [image-tag]
    leavesRiddle: true
  - id: status
    type: observe
    problems: [image-tag]
    leavesRiddle: true
    commands:
      - { run: kubectl get pods, hasButton: true }
    options: [web, worker, notes]
    right: web
    checks:
      - { id: listed, request: { command: kubectl get, resource: pods, namespace: debugging } }
  - id: events
    type: repair
    about: pods/web
    rows: 18
    leavesRiddle: true
    commands:
      - { run: kubectl describe pod web, shown: "" }
      - { run: "kubectl set image pod/web web=nginx:1.28", shown: "" }
    checks:
      - { id: read, request: { command: kubectl describe, resource: pods, namespace: debugging, orEvents: true } }
      - { id: version, cel: "object.spec.containers[0].image.matches('(^|/)nginx:1[.]28($|[.@-])')", of: pods/web }
      - { id: ready, condition: Ready, of: pods/web }
    mistakes:
      - { id: deleted, absent: pods/web }
  - id: previous
    type: observe
    about: pods/worker
    guess: guess
    leavesRiddle: true
    commands:
      - { run: kubectl logs worker, shown: "" }
      - kubectl logs worker --previous
    checks:
      - { id: order, answer: pods/worker, is: 4757 }
    mistakes:
      - { id: deleted, absent: pods/worker }
  - id: crashes
    type: read
    leavesRiddle: true
  - id: inside
    type: do
    about: pods/notes
    rows: 14
    leavesRiddle: true
    commands:
      - { run: kubectl exec notes -- netstat -tln, isQuoted: true }
      - kubectl debug notes -it --image=busybox --target=notes -- sh
      - netstat -tln
      - exit
    checks:
      - { id: added, object: pods/notes, has: [spec.ephemeralContainers] }
      - { id: port, answer: pods/notes, is: 9090 }
    mistakes:
      - { id: deleted, absent: pods/notes }
  - id: request-path
    type: read
    leavesRiddle: true
  - id: service
    type: repair
    about: services/notes
    rows: 18
    commands:
      - { run: "kubectl exec client -- curl -sS http://notes", hasButton: true }
      - { run: kubectl describe service notes, shown: "" }
      - { run: kubectl edit service notes, shown: "" }
    checks:
      - { id: answers, http: "http://notes", from: run=client, contains: Your notes }
    mistakes:
      - { id: port, cel: "!object.spec.ports.exists(p, p.port == 80)", of: services/notes }
      - { id: deleted, absent: pods/notes }
  - id: own
    type: repair
    about: deployments.apps/orders
    files: [files/orders.yaml]
    solution: [solutions/orders.yaml]
    commands:
      - { run: kubectl apply -f files/orders.yaml, shown: "" }
    checks:
      - { id: placed, cel: "objects.exists(p, has(p.spec.nodeName))", of: pods -l app=orders }
      - id: ready
        cel: >-
          object.status.observedGeneration == object.metadata.generation
          && [object.spec.replicas, object.status.replicas, object.status.updatedReplicas, object.status.readyReplicas].all(n, n == 2)
        of: deployments.apps/orders
      - { id: answers, http: "http://orders", from: run=client, contains: "Orders of Harbour\n", times: 3 }
    mistakes:
      - { id: program, cel: "!has(object.spec.template.spec.containers[0].command)", of: deployments.apps/orders }
  - id: recap
    type: recap
    questions:
      - { id: pending, options: [events, log, shell], right: events }
      - { id: scenario, options: [reason, endpoints, registry], right: reason }
