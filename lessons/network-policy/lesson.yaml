id: network-policy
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
    rows: 13
    guess: guess
    commands:
      - run: kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
        shown: kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://___
    checks:
      - { id: called, packet: "from=stranger,to=web,sent=true,verdict=Delivered", namespace: street }
  - id: allow-list
    type: read
    covers: [which-pods-may]
  - id: deny
    type: do
    view: apps
    about: packet
    rows: 10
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
  - id: reading-rules
    type: read
  - id: allow
    type: do
    rows: 13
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
    problems: [policy-dns]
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
    scroll: top
    files: [files/way-out.yaml]
    commands:
      - { run: "kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery", hasButton: true }
      - kubectl get packettraces -l from=customer,verdict=Dropped
      - { run: kubectl apply -f files/way-out.yaml, hasButton: true }
    checks:
      - { id: answers, http: "http://web.bakery", from: role=customer, namespace: street, contains: nginx }
    keeps:
      - id: limited
        object: networkpolicies.networking.k8s.io/way-out
        namespace: street
        equals: { spec.podSelector.matchLabels.role: customer, spec.policyTypes.0: Egress }
        has: [spec.egress.0.to]
  - id: both-ends
    type: read
  - id: write
    type: do
    added: 1
    view: apps
    files: [files/vault.yaml]
    solution: [solutions/vault.yaml]
    examples: [files/allow.yaml]
    commands:
      - { run: kubectl apply -f files/bank.yaml, hasButton: true }
      - { run: kubectl apply -f files/vault.yaml, shown: "" }
    checks:
      - { id: bank, object: pods/teller, namespace: street }
      - { id: policy, object: &policy networkpolicies.networking.k8s.io/vault, namespace: street, after: bank }
      - { id: allowed, http: "http://vault", from: role=teller, namespace: street, contains: nginx, after: policy }
      - id: blocked
        after: policy
        exec: curl -s --connect-timeout 2 http://vault; test $? = 28 && echo blocked
        pod: stranger
        namespace: street
        contains: blocked
    keeps:
      - id: target
        after: policy
        cel: >-
          others.filter(p, object.spec.podSelector.?matchLabels.orValue({}).all(key, p.metadata.?labels[?key].orValue('') == object.spec.podSelector.matchLabels[key])
          && object.spec.podSelector.?matchExpressions.orValue([]).all(e,
          (e.operator in ['In', 'Exists']) == (e.key in p.metadata.?labels.orValue({}) && (!has(e.values) || p.metadata.labels[e.key] in e.values))))
          .map(p, p.metadata.name) == ['vault']
        of: *policy
        with: pods
        namespace: street
      - { id: rule, after: target, cel: "'Ingress' in object.spec.policyTypes && size(object.spec.ingress) > 0", of: *policy, namespace: street }
      - id: callers
        after: rule
        cel: >-
          object.spec.ingress.all(r, r.from.all(f, has(f.podSelector) && others.filter(p,
          f.podSelector.?matchLabels.orValue({}).all(key, p.metadata.?labels[?key].orValue('') == f.podSelector.matchLabels[key])
          && f.podSelector.?matchExpressions.orValue([]).all(e,
          (e.operator in ['In', 'Exists']) == (e.key in p.metadata.?labels.orValue({}) && (!has(e.values) || p.metadata.labels[e.key] in e.values))))
          .map(p, p.metadata.name) == ['teller']))
        of: *policy
        with: pods
        namespace: street
      - id: origin
        after: callers
        cel: >-
          object.spec.ingress.all(r, r.from.all(f, !has(f.namespaceSelector)
          || f.namespaceSelector.matchLabels == {'kubernetes.io/metadata.name': 'street'}
          || f.namespaceSelector.matchExpressions.exists(e, e.operator == 'In' && e.values == ['street'])))
        of: *policy
        namespace: street
      - id: port
        after: origin
        cel: object.spec.ingress.all(r, r.ports.all(p, string(p.port) in ['80', 'http'] && p.protocol == 'TCP' && p.?endPort.orValue(80) == 80))
        of: *policy
        namespace: street
    mistakes:
      - { id: elsewhere, object: *policy }
  - id: recap
    type: recap
    questions:
      - { id: add, options: [closed, open, newer], right: open }
      - { id: scenario, options: [port, response, service], right: port }
