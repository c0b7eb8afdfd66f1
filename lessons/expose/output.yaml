create:
  - { of: get services, mark: kubia-http }
endpoints:
  - { of: endpointslices, mark: kubia-http }
  - { of: custom-columns, mark: "{{pod}}" }
balance:
  - { of: seq 20, varies: [numbers, length] }
