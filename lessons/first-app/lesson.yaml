# The structure of the lesson. Its texts are in <language>.md, with a section `## <step>` for each step.
id: first-app
needsSuccess: true
# The objects that the lesson creates. A reset of the lesson deletes them.
resources:
  - pods/kubia
  - pods/typo
steps:
  - id: guess
    type: predict
    options: [silence, answers]
    right: silence
  - id: cluster-node-pod
    type: read
    covers: [kubectl-pod-deployment]
  - id: run
    type: do
    view: inside
    about: pod
    files: [files/app.js, files/Dockerfile]
    commands:
      - kubectl run kubia --image=luksa/kubia --port=8080
      - kubectl get pods
    objects:
      - { id: pod, object: pods/kubia }
    checks:
      - { id: pod, object: pods/kubia, equals: { "spec.containers.0.image": luksa/kubia } }
      - { id: ready, condition: Ready, of: pods/kubia }
    covers: [kubectl-run-port, get-pods]
  - id: inside
    type: do
    view: apps
    about: pod
    guess: guess
    commands:
      - kubectl get pods -o wide
      - kubectl exec kubia -- curl -sS localhost:8080
    checks:
      - { id: ip, answer: pods/kubia, path: status.podIP }
      - { id: asked, logs: run=kubia, contains: "Received request from ::ffff:127.0.0.1", grows: true }
    covers: [exec-curl-inside]
  - id: pod-address
    type: read
  - id: port-forward
    ports:
      - { id: port, default: 8888, kubectl: port-forward, to: 8080 }
    type: do
    about: pod
    commands:
      - { run: "kubectl port-forward pod/kubia {{port}}:8080", keepsRunning: true }
      - curl http://localhost:{{port}}
    checks:
      - { id: tunnel, request: { command: kubectl port-forward, resource: pods, name: kubia } }
      - { id: asked, logs: run=kubia, contains: Received request, grows: true }
    covers: [port-forward]
  - id: old-command
    type: observe
    optional: true
    commands:
      - { run: kubectl run old --image=luksa/kubia --generator=run/v1, isQuoted: true }
    options: [name, flag, image]
    right: flag
    covers: [generator-run-v1]
  - id: typo
    type: repair
    about: pods/typo
    rows: 23
    ports:
      - { id: page, default: 8900, kubectl: port-forward, to: 80 }
    commands:
      - { run: kubectl run typo --image=ngnix, shown: "" }
      - { run: kubectl describe pod typo, shown: "" }
      - { run: kubectl set image pod/typo typo=nginx, shown: "" }
      - { run: "kubectl port-forward pod/typo {{page}}:80", shown: "", keepsRunning: true }
      - { run: "curl http://localhost:{{page}}", shown: "" }
    checks:
      - { id: runs, condition: Ready, of: pods/typo }
      - { id: tunnel, after: runs, request: { command: kubectl port-forward, resource: pods, name: typo } }
      - { id: page, after: runs, logs: run=typo, contains: GET /, grows: true }
  - id: recap
    type: recap
    questions:
      - { id: forward, options: [pods, everybody, me], right: me }
      - { id: localhost, options: [pod, node, machine], right: pod }
      - { id: scenario, options: [forward, reverse, port], right: forward }
