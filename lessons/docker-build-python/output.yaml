build:
  - { of: build, mark: Step }
again:
  - { of: build, mark: COPY }
typo:
  - { of: build, show: Step 3/3 .. }
  - { of: logs, mark: No such file }
