nodes:
  - { of: get nodes, mark: control-plane }
control-plane:
  - { of: ps -e, mark: [containerd, kubelet], varies: [numbers, unmarked] }
  - { of: get pods, mark: kube-proxy }
who-talks:
  - { of: requesttraces, mark: pods/binding, varies: [numbers, length] }
