id: pod-network
namespace: pod-network
start: [start/routes.yaml, start/pods.yaml]
steps:
  - id: guess
    type: predict
    options: [node, own]
    right: own
  - id: wiring
    type: read
    covers: [network-set-up, cni-bridge-macvlan]
  - id: cni
    view: objects
    type: observe
    rows: 15
    ask:
      - { id: name, pattern: "[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?" }
    commands:
      - "kubectl run {{name}} --image=busybox -- sleep 3600"
      - "kubectl exec {{name}} -- ip addr"
      - { run: 'kubectl get nodes -o "custom-columns=NODE:.metadata.name,POD ADDRESSES:.spec.podCIDR"', hasButton: true }
    objects:
      - { id: mine, object: "pods/{{name}}" }
    checks:
      - { id: ip, answer: "pods/{{name}}", path: status.podIP }
      - { id: node, answer: "pods/{{name}}", path: spec.nodeName }
  - id: localhost
    view: apps
    type: do
    commands:
      - kubectl exec server -c helper -- curl -sS localhost:8080
      - { run: "kubectl exec client -- curl -sS localhost:8080", shown: "" }
    options: [blocked, itself]
    right: itself
    checks:
      - { id: inside, logs: run=server, contains: "from ::ffff:127.0.0.1", grows: true }
    covers: [network-namespaces-localhost]
  - id: across
    type: do
    view: apps
    about: packet
    guess: guess
    commands:
      - { run: "kubectl exec client -- curl -sS {{server.status.podIP}}:8080", shown: "" }
      - kubectl logs server -c server
    objects:
      - { id: client, object: pods/client }
      - { id: server, object: pods/server }
      - { id: packet, new: "packettraces.lab.drydock.dev -l namespace=pod-network,from=client,to=server,sent=true,verdict=Delivered" }
    checks:
      - { id: asked, logs: run=server, contains: "from ::ffff:10.244.", grows: true }
      - { id: caller, answer: pods/client, path: status.podIP }
    covers: [no-nat]
  - id: four-rules
    type: read
    covers: [four-requirements]
  - id: overlay
    type: do
    about: { object: configmaps/kube-flannel-cfg, namespace: kube-system }
    view: objects
    files: [files/vxlan.yaml]
    commands:
      - { run: kubectl apply -f files/vxlan.yaml, shown: "" }
      - kubectl exec node-tools -- ip route
      - kubectl exec node-tools -- bridge fdb show dev flannel.1
    options: [pod, node]
    right: node
    checks:
      - id: wrapped
        object: configmaps/kube-flannel-cfg
        namespace: kube-system
        equals: { 'data.net-conf\.json': '{ "Network": "10.244.0.0/16", "Backend": { "Type": "vxlan" } }' }
    picture: pictures/overlay.yaml
    covers: [routed-gke-software]
  - id: routes
    type: do
    about: { object: configmaps/kube-flannel-cfg, namespace: kube-system }
    rows: 13
    files: [files/host-gw.yaml]
    commands:
      - { run: kubectl apply -f files/host-gw.yaml, shown: "" }
      - kubectl exec node-tools -- ip route
      - { run: 'kubectl get nodes -o "custom-columns=NODE:.metadata.name,INTERNAL-IP:.status.addresses[0].address"', hasButton: true }
    objects:
      - { id: server, object: pods/server }
    checks:
      - id: plain
        object: configmaps/kube-flannel-cfg
        namespace: kube-system
        equals: { 'data.net-conf\.json': '{ "Network": "10.244.0.0/16", "Backend": { "Type": "host-gw" } }' }
      - { id: via, answer: pods/server, path: status.hostIP }
  - id: cluster-dns
    type: read
    added: 2
  - id: own-name
    type: do
    about: { object: deployments.apps/coredns, namespace: kube-system }
    view: apps
    added: 2
    files: [files/dns.yaml]
    commands:
      - { run: kubectl apply -f files/dns.yaml, shown: "" }
      - { run: kubectl exec client -- nslookup ledger.corp.example, isQuoted: true }
    checks:
      - { id: name, exec: "nslookup ledger.corp.example. | grep -w 192.0.2.10", from: run=client, contains: 192.0.2.10 }
      - { id: services, exec: nslookup kubernetes.default.svc.cluster.local, from: run=client, contains: 10.96.0.1, after: name }
  - id: restore-dns
    type: do
    about: { object: deployments.apps/coredns, namespace: kube-system }
    added: 2
    files: [files/dns-default.yaml]
    commands:
      - { run: kubectl apply -f files/dns-default.yaml, shown: "" }
    checks:
      - id: restored
        exec: nslookup ledger.corp.example. | grep -q 192.0.2.10 || nslookup kubernetes.default.svc.cluster.local
        from: run=client
        contains: 10.96.0.1
  - id: recap
    type: recap
    questions:
      - { id: ports, options: [fine, clash], right: fine }
      - { id: scenario, options: [dns, overlay, local], right: overlay }
