post:
  - { of: -v=6, mark: POST, hide: Config loaded }
start:
  - { of: get events, mark: [Pulling, Pulled, Created, Started] }
