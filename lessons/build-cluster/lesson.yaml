id: build-cluster
added: 2
needsSuccess: true
emptyMachines: true
nodes:
  # The learner prepares node-1 with help, and node-3 alone.
  setUp:
    - ssh: node-2
      run: >-
        containerd config default | sed /SystemdCgroup/s/false/true/ > /etc/containerd/config.toml &&
        systemctl restart containerd && echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system &&
        echo br_netfilter > /etc/modules-load.d/k8s.conf && modprobe br_netfilter &&
        swapoff -a && sed -i /swap/d /etc/fstab
# Each step logs in and out, so none depends on a terminal that may have been closed.
steps:
  - id: guess
    type: predict
    options: [ready, not-ready, none]
    right: not-ready
  - id: three-tools
    type: read
    view: inside
    layout: reading
  - id: preflight
    type: observe
    rows: 18
    hasNoRiddle: true
    commands:
      - drydock ssh node-1
      - kubeadm init
      - exit
    options: [runtime, swap, ports]
    right: runtime
  - id: runtime
    type: do
    commands:
      - drydock ssh node-1
      - containerd config default > /etc/containerd/config.toml
      - { run: sed -i /SystemdCgroup/s/false/true/ /etc/containerd/config.toml, isInput: true, hasButton: true }
      - { run: systemctl restart containerd, shown: systemctl ___ containerd }
      - exit
    checks:
      - id: cgroup
        ssh: node-1
        exec: &cgroup journalctl -u containerd | grep SystemdCgroup | tail -n 1
        contains: "true"
      - { id: answers, ssh: node-1, exec: crictl ps, contains: CONTAINER }
  - id: forwarding
    type: do
    commands:
      - drydock ssh node-1
      - echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf
      - sysctl --system
      - echo br_netfilter > /etc/modules-load.d/k8s.conf
      - modprobe br_netfilter
      - exit
    checks:
      - id: saved
        ssh: node-1
        exec: &forwards cat /etc/sysctl.conf /etc/sysctl.d/*.conf | grep -E '^ *net.ipv4.ip_forward *= *1'
        contains: ip_forward
      - { id: active, ssh: node-1, exec: cat /proc/sys/net/ipv4/ip_forward, contains: "1" }
      - id: module
        ssh: node-1
        exec: &module >-
          test -d /proc/sys/net/bridge &&
          cat /etc/modules /etc/modules-load.d/*.conf | grep -E '^ *br[_-]netfilter *$'
        contains: netfilter
  - id: swap
    type: do
    commands:
      - drydock ssh node-1
      - swapoff -a
      - { run: sed -i /swap/d /etc/fstab, isInput: true, hasButton: true }
      - free -h
      - exit
    checks:
      - { id: unused, ssh: node-1, exec: grep -q ^/ /proc/swaps || echo none, contains: none }
      - { id: saved, ssh: node-1, exec: "grep -q '^[^#]*swap' /etc/fstab || echo none", contains: none }
  - id: init
    type: do
    problems: [node-no-network, pending]
    rows: 16
    commands:
      - drydock ssh node-1
      - kubeadm init --pod-network-cidr=10.244.0.0/16
      - exit
    checks:
      - id: range
        ssh: node-1
        exec: grep cluster-cidr /etc/kubernetes/manifests/kube-controller-manager.yaml
        contains: 10.244.0.0/16
      - { id: done, after: range, object: configmaps/cluster-info, namespace: kube-public }
    mistakes:
      - id: other
        ssh: node-1
        exec: >-
          cd /etc/kubernetes/manifests && test -f kube-controller-manager.yaml &&
          ! grep cluster-cidr=10.244.0.0/16 kube-controller-manager.yaml && echo other
        contains: other
    covers: [control-plane-start]
  - id: what-init-did
    type: read
    problems: [node-no-network, pending]
  - id: kubeconfig
    type: do
    problems: [node-no-network, pending]
    guess: guess
    commands:
      - drydock ssh node-1
      - { run: kubectl get pods, isInput: true, hasButton: true }
      - mkdir -p ~/.kube
      - { run: cp /etc/kubernetes/admin.conf ~/.kube/config, shown: cp /etc/kubernetes/___ ~/.kube/config }
      - { run: kubectl get nodes, isInput: true, hasButton: true }
      - exit
    checks:
      - { id: copied, ssh: node-1, exec: cmp /etc/kubernetes/admin.conf /root/.kube/config && echo same, contains: same }
  - id: pending
    type: observe
    problems: [node-no-network, pending]
    hasNoRiddle: true
    commands:
      - { run: kubectl get pods -n kube-system, hasButton: true }
    options: [dns, proxy, etcd]
    right: dns
  - id: plugin
    type: read
    problems: [node-no-network, pending]
  - id: flannel
    type: do
    about: { object: daemonsets.apps/flannel, namespace: kube-flannel }
    files: [files/flannel.yaml]
    commands:
      - { run: kubectl apply -f files/flannel.yaml, hasButton: true }
      - { run: kubectl get nodes, hasButton: true }
    checks:
      - { id: ready, condition: Ready, of: nodes/node-1 }
      - { id: dns, pods: k8s-app=kube-dns, namespace: kube-system, ready: 2 }
  - id: join
    type: do
    view: inside
    about: { object: daemonsets.apps/flannel, namespace: kube-flannel }
    rows: 18
    commands:
      - drydock ssh node-2
      - ssh node-1 kubeadm token create --print-join-command > join.sh
      - cat join.sh
      - sh join.sh
      - exit
    checks:
      - { id: ready, condition: Ready, of: nodes/node-2 }
  - id: own
    type: do
    commands:
      - drydock ssh node-3
      - exit
    checks:
      - { id: cgroup, ssh: node-3, exec: *cgroup, contains: "true" }
      - { id: forwards, ssh: node-3, exec: *forwards, contains: ip_forward }
      - { id: module, ssh: node-3, exec: *module, contains: netfilter }
      - { id: swap, ssh: node-3, exec: "grep -q ^/ /proc/swaps || grep -q '^[^#]*swap' /etc/fstab || echo none", contains: none }
      - { id: ready, condition: Ready, of: nodes/node-3 }
    mistakes:
      - { id: failed, object: nodeconfigs.lab.drydock.dev/node-3, equals: { status.kubelet.state: Failed } }
  - id: first-pods
    type: do
    view: apps
    hasNoRiddle: true
    commands:
      - { run: kubectl create deployment web --image=nginx --replicas=4, hasButton: true }
    options: [all, workers, first]
    right: workers
    checks:
      - { id: running, podsOf: deployments.apps/web, ready: 4 }
  - id: recap
    type: recap
    questions:
      - { id: refused, options: [config, port, plugin], right: config }
      - { id: scenario, options: [swap, token, init], right: swap }
