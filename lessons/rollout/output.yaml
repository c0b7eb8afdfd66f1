two-sets:
  - { of: -o name, mark: replicaset.apps }
release:
  - { of: while true, mark: This is v2, varies: length }
  - { of: rollout status, mark: successfully rolled out, varies: unmarked }
stuck:
  - { of: get pods, mark: ImagePullBackOff }
back:
  - { of: history, mark: " 2 ", varies: length }
