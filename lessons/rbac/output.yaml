account:
  - { of: -- ls, mark: token }
  - { of: pods.sh, mark: '"message"' }
bind:
  - { of: pods.sh, mark: HTTP 200 }
cluster-wide:
  - { of: get pods, show: .. etcd-node-1 }
