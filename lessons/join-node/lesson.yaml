id: join-node
namespace: join-node
usesWholeCluster: true
# A node of the lesson's own, so that the learner's other pods are not lost with it.
start: [start/machine.yaml, start/web.yaml]
resources: [machines.lab.drydock.dev/node-9]
nodes:
  setUp:
    # If kubectl fails, there is no file, and the clean-up deletes nothing.
    - ssh: node-1
      run: names=$(kubectl get secrets,csr -n kube-system -o name) && echo "$names" > /var/lib/before-join-node
  cleanUp:
    # Tokens and CSRs have random names. Those from before the lesson stay.
    - ssh: node-1
      run: >-
        kubectl get secrets,csr -n kube-system -o name | grep -E '^secret/bootstrap-token-|io/csr-.{5}$' |
        grep -vxFf /var/lib/before-join-node | xargs -r kubectl delete -n kube-system;
        rm /var/lib/before-join-node
    # A Node that was deleted by mistake comes back when its kubelet starts.
    - { ssh: node-2, run: systemctl restart kubelet }
    - { ssh: node-3, run: systemctl restart kubelet }
# Each step logs in and out, so none depends on a terminal that may have been closed.
steps:
  - id: guess
    type: predict
    options: [out, back, approval]
    right: back
  - id: delete
    type: do
    guess: guess
    commands:
      - { run: kubectl drain node-9 --ignore-daemonsets, shown: kubectl ___ node-9 --ignore-daemonsets }
      - { run: kubectl delete node node-9, shown: "" }
      - drydock ssh node-9
      - systemctl restart kubelet
      - exit
      - { run: kubectl get nodes, hasButton: true }
    checks:
      - { id: empty, pods: app=web, node: node-9, none: true }
      - { id: deleted, request: { verb: delete, resource: nodes, name: node-9, code: 200 } }
      - { id: restarted, after: deleted, condition: Ready, of: nodes/node-9 }
    mistakes:
      - { id: early, object: &node nodeconfigs.lab.drydock.dev/node-9, equals: { status.kubelet.state: NotJoined } }
  - id: what-makes-a-node
    type: read
  - id: reset
    type: do
    rows: 14
    commands:
      - drydock ssh node-9
      - kubeadm reset
      - "y"
      - exit
      - { run: kubectl delete node node-9, shown: "" }
    checks:
      - { id: reset, object: *node, equals: { status.kubelet.state: NotJoined } }
      - { id: gone, after: reset, absent: nodes/node-9 }
    mistakes:
      - id: other
        cel: objects.exists(n, n.metadata.name != 'node-9' && n.status.kubelet.state == 'NotJoined')
        of: nodeconfigs.lab.drydock.dev
  - id: token
    type: do
    ask:
      - { id: token, pattern: '[a-z0-9]{6}\.[a-z0-9]{16}' }
      - { id: hash, pattern: "sha256:[0-9a-f]{64}" }
    commands:
      - drydock ssh node-1
      - kubeadm token create --print-join-command
      - exit
    checks:
      - id: made
        cel: objects.exists(s, 'bootstrap-token-{{token}}'.startsWith(s.metadata.name + '.'))
        of: secrets
        namespace: kube-system
      - id: fits
        after: made
        ssh: node-1
        exec: >-
          openssl x509 -pubkey -noout -in /etc/kubernetes/pki/ca.crt | grep -v KEY--- | base64 -d | sha256sum |
          sed s/^/sha256:/
        contains: "{{hash}}"
    mistakes:
      - id: unknown
        cel: size('{{token}}') > 1 && !objects.exists(s, 'bootstrap-token-{{token}}'.startsWith(s.metadata.name + '.'))
        of: secrets
        namespace: kube-system
  - id: refused
    type: do
    commands:
      - drydock ssh node-9
      - run: kubeadm join 172.18.0.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash {{hash}}
        hasButton: true
      - exit
    options: [preflight, kubelet]
    right: preflight
    checks:
      - { id: tried, request: { user: "system:anonymous", resource: configmaps, namespace: kube-public } }
  - id: join
    type: do
    rows: 14
    commands:
      - { run: drydock ssh node-9, shown: "" }
      - { run: "kubeadm join 172.18.0.2:6443 --token {{token}} --discovery-token-ca-cert-hash {{hash}}", shown: "" }
      - { run: exit, shown: "" }
      - { run: kubectl get nodes, shown: "" }
    checks:
      - { id: ready, condition: Ready, of: nodes/node-9 }
    covers: [joining-nodes]
  - id: from-scratch
    type: read
  - id: guess-token
    type: predict
    options: [leaves, idle, works]
    right: works
  - id: revoke
    type: do
    guess: guess-token
    commands:
      - drydock ssh node-1
      - kubeadm token delete {{token}}
      - exit
      - { run: kubectl scale deployment/web --replicas=4, shown: "" }
    checks:
      - id: deleted
        cel: "!objects.exists(s, 'bootstrap-token-{{token}}'.startsWith(s.metadata.name + '.'))"
        of: secrets
        namespace: kube-system
      - { id: ready, after: deleted, podsOf: deployments.apps/web, ready: 4 }
  - id: csr
    type: observe
    scroll: top
    rows: 18
    commands:
      - kubectl get csr
      - { run: kubectl describe csr, hasButton: true }
    questions:
      - { id: asker, options: [admin, token, node], right: token }
      - { id: subject, options: [node, token], right: node }
  - id: tls-bootstrap
    type: read
  - id: recap
    type: recap
    questions:
      - { id: expired, options: [create, rejoin], right: create }
      - { id: scenario, options: [new, out, all], right: new }
