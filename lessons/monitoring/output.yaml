top:
  - { of: top pods, run: 2, mark: shop-, varies: numbers }
  - { of: top nodes, varies: numbers }
