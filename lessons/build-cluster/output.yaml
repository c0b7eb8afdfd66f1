preflight:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: kubeadm init, mark: "[ERROR" }
runtime:
  - { of: ssh, hide: [You are root, Each node has] }
forwarding:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: --system, mark: ip_forward }
swap:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: free, mark: "Swap:", varies: unmarked }
init:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: kubeadm init, show: ['.. Generating "ca"', '[etcd] .. "kube-scheduler"', initialized successfully, Then you can join ..], mark: initialized successfully }
kubeconfig:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get nodes, mark: NotReady }
join:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: sh join.sh, mark: has joined }
own:
  - { of: ssh, hide: [You are root, Each node has] }
pending:
  - { of: get pods, mark: Pending }
flannel:
  - { of: get nodes, mark: " Ready" }
