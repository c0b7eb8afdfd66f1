spec:
  state: Running
