# Pulls the plug of a member of etcd. Its disk stays as it is.
spec:
  state: Stopped
