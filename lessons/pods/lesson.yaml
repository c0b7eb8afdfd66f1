id: pods
minutes: 12
namespace: pods
start: [start/client.yaml]
steps:
  - id: guess
    type: predict
    options: [both, second]
    right: second
  - id: two-in-one
    type: do
    view: objects
    about: two
    files: [files/two.yaml]
    commands:
      - { run: kubectl apply -f files/two.yaml, shown: "" }
      - kubectl exec two -c web -- hostname
      - { run: kubectl exec two -c helper -- hostname, shown: "kubectl exec two -c ___ -- hostname" }
    objects:
      - { id: two, object: pods/two }
    options: [one, two]
    right: one
    checks:
      - { id: ready, condition: Ready, of: pods/two }
    covers: [pod, unit-deployment, smallest-object-instance, same-host-network]
  - id: shared-files
    type: do
    about: two
    files: [files/two.yaml]
    ask:
      - { id: greeting, pattern: "[A-Za-z]{2,20}" }
    commands:
      - "kubectl exec two -c helper -- sh -c \"echo {{greeting}} > /shared/index.html\""
      - kubectl logs two -c helper --tail=3
    checks:
      - { id: page, http: "http://two", from: run=client, contains: "{{greeting}}" }
    picture: pictures/shared.svg
    covers: [same-host-network]
  - id: restart
    type: do
    about: two
    commands:
      - { run: kubectl exec two -c web -- sh -c "kill 1", shown: "kubectl exec two ___ -- sh -c \"kill 1\"" }
      - { run: kubectl get pods, hasButton: true }
    options: [pod, container]
    right: container
    checks:
      - { id: restarted, restarts: app=two }
  - id: mortal
    type: do
    commands:
      - { run: kubectl delete pod two, shown: "" }
    checks:
      - { id: gone, absent: pods/two }
    covers: [mortal-needs-controller]
  - id: clash
    type: repair
    guess: guess
    files: [files/clash.yaml]
    commands:
      - { run: kubectl apply -f files/clash.yaml, shown: "" }
      - { run: kubectl logs clash -c second, shown: "" }
    checks:
      - { id: failed, event: BackOff, about: pods/clash }
      - { id: ready, condition: Ready, of: pods/clash }
  - id: recap
    type: recap
    questions:
      - { id: share, options: [files, network], right: network }
