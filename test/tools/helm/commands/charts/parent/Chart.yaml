apiVersion: v2
name: parent
version: 0.1.0
dependencies:
  - { name: words, version: ">=0.1.0", repository: "file://../words" }
  - { name: web, version: 0.1.x, repository: "file://../web", alias: shop, condition: shop.enabled }
