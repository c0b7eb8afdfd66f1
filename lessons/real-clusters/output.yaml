contexts:
  - { of: get-contexts, mark: "*" }
