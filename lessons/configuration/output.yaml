env:
  - { of: logs, varies: length }
change:
  - { of: edit, hide: Waiting for you }
  - { of: logs, mark: "file: {{other}}", varies: unmarked }
secret:
  - { of: -o yaml, mark: " key:" }
missing:
  - { of: describe, show: ["Name:", "State: .. Reason:", "Events: .. ----", not found], mark: not found }
