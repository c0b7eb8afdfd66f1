id: probes
minutes: 14
namespace: probes
start: [start/apps.yaml]
steps:
  - id: guess
    type: predict
    options: [ready, unready]
    right: ready
  - id: blind
    type: do
    guess: guess
    commands:
      - run: kubectl exec client -- sh -c "for i in 1 2 3 4 5 6 7 8; do curl -sS http://sick; echo; done"
        hasButton: true
      - { run: kubectl get pods, hasButton: true }
    objects:
      - { id: sick, object: pods -l app=sick }
    options: [fails, runs]
    right: runs
    checks:
      - { id: asked, logs: app=sick, contains: Received request, grows: true }
    covers: [hanging-container]
  - id: liveness
    type: do
    files: [files/sick.yaml]
    commands:
      - { run: kubectl apply -f files/sick.yaml, shown: "" }
      - { run: kubectl get pods -w, keepsRunning: true, shown: kubectl get pods ___ }
    objects:
      - { id: cured, new: pods -l app=sick }
    options: [container, pod]
    right: container
    checks:
      - { id: unhealthy, event: Unhealthy, about: pods/sick- }
      - { id: restarted, restarts: app=sick }
    covers: [runs-watches-apps, kubelet-node-starts, checks-restarts-containers]
  - id: readiness
    type: do
    view: objects
    about: service
    commands:
      - "kubectl exec {{shop}} -- rm /tmp/ready"
      - { run: kubectl get endpointslices, shown: kubectl get ___ }
    objects:
      - { id: shop, object: pods -l app=shop }
      - { id: service, object: services/shop }
    options: [restarted, left]
    right: left
    checks:
      - { id: unready, condition: Ready, of: "pods/{{shop}}", status: "False" }
      - { id: endpoints, endpoints: shop, ready: 2 }
  - id: back
    type: repair
    afterRestart:
      - "kubectl exec {{shop}} -- rm -f /tmp/ready"
    about: shop
    commands:
      - { run: "kubectl exec {{shop}} -- touch /tmp/ready", shown: "" }
    checks:
      - { id: endpoints, endpoints: shop, ready: 3 }
    keeps:
      - { id: three, object: deployments.apps/shop, equals: { spec.replicas: 3 } }
  - id: deaf
    type: do
    files: [files/deaf.yaml]
    commands:
      - { run: kubectl apply -f files/deaf.yaml, shown: "" }
      - { run: kubectl delete pod deaf, shown: "" }
    options: [once, grace]
    right: grace
    checks:
      - { id: asked, event: Killing, about: pods/deaf }
      - { id: gone, absent: pods/deaf, after: asked }
  - id: recap
    type: recap
    questions:
      - { id: slow, options: [readiness, liveness], right: readiness }
