spec:
  speed: 20
