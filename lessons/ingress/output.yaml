nothing:
  - { of: get ingress, mark: door }
path:
  - { of: curl, mark: <h1>503 }
tls:
  - { of: docker run, hide: [Pull, Already exists, Digest] }
