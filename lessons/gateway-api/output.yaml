class:
  - { of: gatewayclasses, mark: front }
gateway:
  - { of: get gateways, mark: "True" }
  - { of: curl, mark: <h1>404 }
weight:
  - { of: seq 20, mark: v2, varies: all }
status:
  - { of: describe, show: ["Name:", "Status: .. Type: ResolvedRefs"], mark: NotAllowedByListeners, varies: numbers }
