two-systems:
  - { of: debian, mark: PRETTY_NAME }
  - { of: alpine, mark: PRETTY_NAME }
throw-away:
  - { of: ps -a, mark: Exited (1) }
shell:
  - { of: ps, mark: sleep infinity }
copy:
  - { of: stop, translate: "hint:" }
