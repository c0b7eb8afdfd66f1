id: static-pods
namespace: static-pods
usesWholeCluster: true
needsSuccess: true
start: [start/web.yaml]
nodes:
  setUp:
    - ssh: node-1
      run: >-
        mkdir -p /root/colleague &&
        sed 's/^\( *- \)kube-apiserver$/&\n\1--service-nodeport-range=20000-32767/'
        /etc/kubernetes/manifests/kube-apiserver.yaml > /root/colleague/kube-apiserver.yaml
  files:
    - node-1:/root/colleague
    - node-1:/root/kube-scheduler.yaml
    - node-1:/root/beacon.yaml
    - node-1:/etc/kubernetes/manifests/beacon.yaml
  cleanUp:
    # By content too, because the learner may have chosen another name.
    - ssh: node-1
      run: "cd /etc/kubernetes/manifests && rm -f $(grep -l 'namespace: static-pods$' *)"
# Each step logs in and out, so none depends on a terminal that may have been closed.
steps:
  - id: guess
    type: predict
    options: [deployment, kubelet, scheduler]
    right: kubelet
  - id: folder
    type: observe
    guess: guess
    commands:
      - drydock ssh node-1
      - grep staticPodPath /var/lib/kubelet/config.yaml
      - ls /etc/kubernetes/manifests
      - exit
    options: [etcd, scheduler, kubelet]
    right: kubelet
    covers: [control-plane-start]
  - id: bootstrap
    type: read
  - id: make
    type: do
    commands:
      - drydock ssh node-1
      - cd /etc/kubernetes/manifests
      - kubectl run beacon --image=nginx -n static-pods --dry-run=client -o yaml > beacon.yaml
      - exit
      - { run: kubectl get pods, shown: "" }
    objects:
      - { id: mirror, object: pods/beacon-node-1 }
    checks:
      - { id: runs, condition: Ready, of: pods/beacon-node-1 }
    mistakes:
      - { id: ordinary, object: pods/beacon }
      - { id: elsewhere, object: pods/beacon-node-1, namespace: default }
      - { id: home, exec: ls /root/beacon.yaml, ssh: node-1, contains: beacon }
  - id: mirror
    type: do
    rows: 14
    commands:
      - { run: kubectl delete pod beacon-node-1, shown: "" }
      - { run: kubectl get pods, hasButton: true }
      - drydock ssh node-1
      - crictl ps --name beacon
      - exit
    options: [same, container]
    right: container
    checks:
      - { id: deleted, request: { command: kubectl delete, verb: delete, resource: pods, name: beacon-node-1 } }
  - id: away
    type: do
    problems: [manifest-missing]
    commands:
      - drydock ssh node-1
      - mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
      - exit
      - { run: kubectl scale deployment/web --replicas=3, shown: "" }
      - { run: kubectl get pods, hasButton: true }
    options: [missing, pending, running]
    right: pending
    checks:
      - id: stopped
        cel: "!object.status.staticPods.exists(p, p.name == 'kube-scheduler-node-1' && p.state == 'Running')"
        of: &node nodeconfigs.lab.drydock.dev/node-1
      - { id: scaled, after: stopped, cel: "objects.exists(p, !has(p.spec.nodeName))", of: pods -l app=web }
    mistakes:
      - { id: early, cel: object.status.readyReplicas >= 3, of: deployments.apps/web }
  - id: back
    type: do
    view: inside
    commands:
      - drydock ssh node-1
      - { run: mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/, shown: mv /root/kube-scheduler.yaml ___ }
      - exit
    checks:
      - id: runs
        cel: object.status.staticPods.exists(p, p.name == 'kube-scheduler-node-1' && p.state == 'Running')
        of: *node
      - { id: placed, after: runs, cel: "objects.all(p, has(p.spec.nodeName))", of: pods -l app=web }
  - id: cause
    type: observe
    problems: [static-pod-fails]
    rows: 18
    leavesRiddle: true # or the graph would show the flag
    commands:
      - drydock ssh node-1
      - cp /root/colleague/kube-apiserver.yaml /etc/kubernetes/manifests/
      - { run: kubectl get nodes, hasButton: true }
      - crictl ps -a --name kube-apiserver
      - { run: crictl logs $(crictl ps -a -q --latest --name kube-apiserver), shown: crictl logs ___ }
      - exit
    checks:
      - id: copied
        cel: object.status.staticPods.exists(p, p.name == 'kube-apiserver-node-1' && p.state == 'Failed')
        of: *node
      - { id: flag, answer: *node, is: --service-nodeport-range }
  - id: fix
    type: do
    commands:
      - drydock ssh node-1
      - run: sed -i s/nodeport/node-port/ /etc/kubernetes/manifests/kube-apiserver.yaml
        shown: sed -i s/nodeport/___/ /etc/kubernetes/manifests/kube-apiserver.yaml
      - exit
      - { run: kubectl get pods, hasButton: true }
    checks:
      - id: serves
        cel: object.status.staticPods.exists(p, p.name == 'kube-apiserver-node-1' && p.state == 'Running')
        of: *node
    mistakes:
      - id: typo
        cel: >-
          object.status.staticPods.exists(p, p.state == 'Failed' &&
          p.message.contains('unknown flag') && !p.message.endsWith('--service-nodeport-range'))
        of: *node
  - id: which-component
    type: read
  - id: restore
    type: do
    view: apps
    commands:
      - drydock repair-nodes
      - drydock ssh node-1
      - { run: rm /etc/kubernetes/manifests/beacon.yaml, shown: rm ___/beacon.yaml }
      - exit
    checks:
      - { id: restored, cel: size(object.status.changedFiles) == 0, of: *node }
      - { id: removed, cel: "!object.status.staticPods.exists(p, p.name == 'beacon-node-1')", of: *node }
    mistakes:
      - { id: mirror, request: { command: kubectl delete, verb: delete, resource: pods, name: beacon-node-1 } }
  - id: recap
    type: recap
    questions:
      - { id: logs, options: [kubectl, crictl], right: crictl }
      - { id: scenario, options: [file, force, stop], right: file }
