compose:
  - { of: up -d, mark: Started }
  - { of: logs, varies: length }
kill:
  - { of: ps, mark: fleet-web }
