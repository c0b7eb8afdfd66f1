folder:
  - { of: ssh, hide: [You are root, Each node has] }
make:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get pods, mark: beacon }
mirror:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get pods, mark: beacon }
  - { of: crictl, mark: beacon }
away:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get pods, mark: Pending }
back:
  - { of: ssh, hide: [You are root, Each node has] }
cause:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get nodes, translate: the API server is down }
  - { of: crictl ps, mark: Exited, varies: [numbers, length] }
  - { of: crictl logs, mark: unknown flag }
fix:
  - { of: ssh, hide: [You are root, Each node has] }
restore:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: repair-nodes, translate: [restored the defaults, If that manifest] }
