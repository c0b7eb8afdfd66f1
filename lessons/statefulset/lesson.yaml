id: statefulset
minutes: 10
namespace: statefulset
steps:
  - id: guess
    type: predict
    options: [next, random, same]
    right: same
  - id: ordered
    type: observe
    files: [files/web.yaml]
    commands:
      - { run: kubectl apply -f files/web.yaml, shown: "" }
      - { run: kubectl get pods, hasButton: true }
    options: [together, order]
    right: order
    checks:
      - { id: ready, pods: app=web, ready: 3 }
    covers: [scaling-placing-uniqueness]
  - id: own-disk
    type: do
    view: objects
    about: pods/web-1
    ask:
      - { id: word, pattern: "[a-z]{5,20}" }
    commands:
      - run: kubectl exec web-1 -- sh -c "echo {{word}} > index.html"
        shown: kubectl ___ web-1 -- sh -c "echo {{word}} > index.html"
      - { run: kubectl exec web-0 -- curl -sS web-1.web, hasButton: true }
      - { run: kubectl exec web-0 -- curl -sS web-2.web, shown: "" }
    options: [word, forbidden]
    right: forbidden
    checks:
      - { id: written, http: "http://web-1.web", from: statefulset.kubernetes.io/pod-name=web-0, contains: "{{word}}" }
    picture: pictures/claims.svg
  - id: same-name
    type: do
    about: pods/web-1
    guess: guess
    commands:
      - { run: kubectl delete pod web-1, shown: "" }
      - { run: kubectl exec web-0 -- curl -sS web-1.web, hasButton: true }
    checks:
      - { id: fresh, pods: statefulset.kubernetes.io/pod-name=web-1, ready: 1, replaced: true }
      - { id: kept, http: "http://web-1.web", from: statefulset.kubernetes.io/pod-name=web-0, contains: "{{word}}", after: fresh }
    covers: [scaling-placing-uniqueness]
  - id: down
    type: observe
    about: statefulsets.apps/web
    commands:
      - { run: kubectl scale statefulset/web --replicas=1, shown: "" }
      - { run: kubectl get pvc, shown: "" }
    options: [one, three]
    right: three
    checks:
      - { id: size, object: statefulsets.apps/web, equals: { spec.replicas: 1, status.replicas: 1 } }
  - id: back
    type: do
    about: persistentvolumeclaims/www-web-1
    commands:
      - { run: kubectl scale statefulset/web --replicas=2, shown: "" }
    checks:
      - { id: found, http: "http://web-1.web", from: statefulset.kubernetes.io/pod-name=web-0, contains: "{{word}}" }
  - id: recap
    type: recap
    questions:
      - { id: gives, options: [copies, identity, speed], right: identity }
