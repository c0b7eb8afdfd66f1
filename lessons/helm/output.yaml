render:
  - { of: show values, mark: "greeting:" }
  - { of: template, mark: Hello }
install:
  - { of: install, mark: "REVISION:" }
second:
  - { of: install web, mark: cannot reuse, hide: "Hint:" }
upgrade:
  - { of: upgrade, mark: "REVISION:" }
  - { of: get values, mark: replicaCount }
rollback:
  - { of: history, mark: Rollback to }
keep-values:
  - { of: upgrade, mark: "REVISION:", varies: numbers }
uninstall:
  - { of: list, varies: numbers }
