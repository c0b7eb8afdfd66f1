# Every message to and from this member takes 3 seconds.
spec:
  links:
    - delay: 3s
