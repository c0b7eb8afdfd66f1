open:
  - { of: curl, show: .. <title>, mark: Welcome }
deny:
  - { of: curl, mark: timed out }
allow:
  - { of: --show-labels, mark: role=customer }
  - { of: exec customer, show: .. <title>, mark: Welcome }
  - { of: exec stranger, mark: timed out }
egress:
  - { of: curl, mark: Resolving timed out }
names:
  - { of: packettraces, mark: Dropped, varies: [numbers, length] }
