stuck:
  - { of: get pods, mark: "Init:1/2" }
unblock:
  - { of: logs, show: .. waiting for, mark: bad address }
endless:
  - { of: get pods, mark: NotReady }
