who:
  - { of: whoami, mark: Username, hide: credential-id }
