# Pulls the plug of a control plane: its member of etcd, API server, scheduler and controller manager.
spec:
  state: Stopped
