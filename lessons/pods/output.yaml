two-in-one:
  - { of: -o wide, cutAt: NOMINATED, mark: two 2/2 }
shared-files:
  - { of: logs, mark: "{{greeting}}", varies: unmarked }
restart:
  - { of: kill 1, varies: all }
  - { of: get pods, mark: two 2/2 Running 1 }
clash:
  - { of: logs, mark: Address already in use }
