non-root:
  - { of: describe, show: ["Name:", "State: .. Reason:", "Events: .. ----", runAsNonRoot], mark: runAsNonRoot }
user:
  - { of: touch, mark: Permission denied }
read-only:
  - { of: touch, mark: Read-only }
capability:
  - { of: logs, mark: Operation not permitted }
enforce:
  - { of: run test, mark: violates PodSecurity }
  - { of: get pods, mark: plain }
