apiVersion: v2
name: shop-with-door
version: 1.0.0
dependencies:
  - { name: front-door, version: 1.0.0, repository: "file://../front-door", condition: door.enabled }
