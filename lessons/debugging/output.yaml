status:
  - { of: get pods, mark: ImagePullBackOff }
events:
  - { of: describe, show: ["Name:", "Image:", "Events: .."], mark: Failed to pull image, translate: did you mean, varies: length, ignore: "Image:" }
previous:
  - { of: --previous, mark: fatal, varies: numbers }
inside:
  - { of: exec, mark: executable file not found }
  - { of: netstat, mark: LISTEN }
service:
  - { of: curl, mark: Failed to connect }
  - { of: describe, mark: ["TargetPort:", "Endpoints:"] }
  - { of: edit, hide: Waiting for you }
