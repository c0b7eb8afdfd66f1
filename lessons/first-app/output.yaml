run:
  - { of: get pods, mark: Running }
inside:
  - { of: -o wide, cutAt: NOMINATED, mark: kubia }
port-forward:
  - { of: port-forward, mark: 127.0.0.1, ignore: "[::1]", varies: length }
old-command:
  - { of: --generator, mark: unknown flag, translate: Today this is }
typo:
  - { of: describe, show: ["Name:", "Image:", "Events: .. ----", Failed to pull image], mark: Failed to pull image, translate: Failed to pull image }
  - { of: port-forward, mark: 127.0.0.1, show: Forwarding from 127.0.0.1, varies: length }
  - { of: curl, show: .. </title>, mark: <title> }
