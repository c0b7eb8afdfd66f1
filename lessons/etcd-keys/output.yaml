keys:
  - { of: /registry --prefix, show: [minions/node-1, namespaces/bakery, pods/bakery/kubia, services/specs/default/kubernetes] }
  - { of: /registry/pods --prefix, show: .. etcd-node-1, mark: bakery/kubia }
value:
  - { of: get, mark: '"nodeName"' }
watch:
  - { of: watch, mark: PUT }
