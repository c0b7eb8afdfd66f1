spec:
  speed: 1
