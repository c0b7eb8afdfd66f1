select:
  - { of: --show-labels, mark: app=kubia }
sets:
  - { of: notin, mark: forgotten }
