delete:
  - { of: drain, ignore: cordoned }
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get nodes, mark: node-9 }
reset:
  - { of: ssh, hide: [You are root, Each node has] }
token:
  - { of: ssh, hide: [You are root, Each node has] }
refused:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: kubeadm join, mark: JWS signature, translate: "hint:" }
join:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: kubeadm join, mark: has joined }
  - { of: get nodes, mark: node-9 }
revoke:
  - { of: ssh, hide: [You are root, Each node has] }
csr:
  - { of: get csr, mark: Approved }
  - { of: describe, mark: ["Requesting User:", "Common Name:"] }
