blind:
  - { of: for i in, mark: not well }
  - { of: get pods, mark: sick- }
liveness:
  - { of: -w, mark: 1/1 Running 1 (, varies: unmarked }
readiness:
  - { of: describe, show: ["Name:", "Selector:", " Port: .. Endpoints:"], mark: "Endpoints:" }
