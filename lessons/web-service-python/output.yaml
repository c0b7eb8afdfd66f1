image:
  - { of: build, show: [Step 3/6 .. Step 4/6, Step 5/6 ..], mark: pip install }
  - { of: login, translate: own registry }
refused:
  - { of: logs, show: [Traceback, OperationalError], mark: Connection refused }
entrance:
  - { of: curl, varies: numbers }
