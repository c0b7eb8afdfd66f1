fill:
  - { of: describe, show: ["Name:", "Status:", "Requests: .. cpu:", "Events: .. FailedScheduling"], mark: Insufficient cpu }
  - { of: top nodes, varies: numbers }
limit:
  - { of: describe, show: ["Name:", "Last State: .. Exit Code:", "Limits: .. memory:"], mark: OOMKilled }
