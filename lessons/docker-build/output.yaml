build:
  - { of: build, mark: Step, hide: "drydock:" }
again:
  - { of: build, mark: COPY }
typo:
  - { of: build, show: Step 3/3 .. }
  - { of: logs, show: "Error: Cannot", mark: "Error:" }
