agent:
  - { of: logs, varies: length }
new-node:
  - { of: get daemonset, mark: agent 4 4 4 }
