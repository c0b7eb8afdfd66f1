rooms:
  - { of: get namespaces, mark: default }
