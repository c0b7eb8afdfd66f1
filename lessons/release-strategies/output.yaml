recreate:
  - { of: while true, mark: Failed to connect, varies: length }
share:
  - { of: seq 100, mark: v2, varies: numbers }
