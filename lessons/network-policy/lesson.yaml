id: network-policy
minutes: 13
namespace: bakery
resources:
  - namespaces/street
start: [start/bakery.yaml, start/street.yaml]
steps:
  - id: guess
    type: predict
    options: [never, always, permitted]
    right: always
  - id: open
    type: do
    guess: guess
    commands:
      - run: kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
        shown: kubectl ___ stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
    checks:
      - { id: called, packet: "from=stranger,to=web,sent=true,verdict=Delivered", namespace: street }
  - id: deny
    type: do
    view: apps
    about: packet
    files: [files/closed.yaml]
    commands:
      - { run: kubectl apply -f files/closed.yaml, hasButton: true }
      - { run: "kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery", hasButton: true }
    objects:
      - { id: packet, new: "packettraces.lab.drydock.dev -l from=stranger,to=web,sent=true,verdict=Dropped" }
    options: [sender, service, pod]
    right: pod
    checks:
      - { id: policy, object: networkpolicies.networking.k8s.io/closed }
      - { id: dropped, packet: "from=stranger,to=web,sent=true,verdict=Dropped", namespace: street }
    covers: [which-pods-may]
  - id: allow
    type: do
    files: [files/allow.yaml]
    commands:
      - { run: kubectl get pods -n street --show-labels, shown: "" }
      - { run: kubectl apply -f files/allow.yaml, hasButton: true }
      - { run: "kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery", hasButton: true }
      - { run: "kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery", hasButton: true }
    checks:
      - { id: customer, packet: "from=customer,to=web,sent=true,verdict=Delivered", namespace: street }
      - { id: stranger, packet: "from=stranger,to=web,sent=true,verdict=Dropped", namespace: street, after: customer }
    keeps:
      - { id: closed, object: networkpolicies.networking.k8s.io/closed }
    covers: [which-pods-may]
  - id: egress
    type: do
    leavesRiddle: true
    files: [files/way-out.yaml]
    commands:
      - { run: kubectl apply -f files/way-out.yaml, hasButton: true }
      - { run: "kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery", hasButton: true }
    checks:
      - { id: policy, object: networkpolicies.networking.k8s.io/way-out, namespace: street }
      - { id: failed, packet: "from=customer,sent=true,verdict=Dropped", namespace: street }
  - id: names
    type: repair
    files: [files/way-out.yaml]
    commands:
      - { run: kubectl get packettraces -l from=customer, shown: "" }
      - { run: kubectl apply -f files/way-out.yaml, hasButton: true }
    checks:
      - { id: answers, http: "http://web.bakery", from: role=customer, namespace: street, contains: nginx }
    keeps:
      - id: limited
        object: networkpolicies.networking.k8s.io/way-out
        namespace: street
        equals: { spec.podSelector.matchLabels.role: customer, spec.policyTypes.0: Egress }
        has: [spec.egress.0.to]
  - id: recap
    type: recap
    questions:
      - { id: add, options: [closed, open, newer], right: open }
