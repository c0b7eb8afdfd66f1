cni:
  - { of: ip addr, mark: global eth0, varies: unmarked }
  - { of: get nodes, mark: "{{mine.spec.nodeName}}" }
localhost:
  - { of: exec client, mark: Failed to connect }
across:
  - { of: logs, mark: "{{client.status.podIP}}", varies: length }
overlay:
  - { of: ip route, mark: flannel.1 }
routes:
  - { of: ip route, mark: 10.244.2.0/24 }
  - { of: get nodes, mark: node-3 }
own-name:
  - { of: apply, ignore: "Warning:" }
  - { of: nslookup, mark: 192.0.2.10 }
