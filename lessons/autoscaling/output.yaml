hpa:
  - { of: get hpa, mark: <unknown>, varies: numbers }
unknown:
  - { of: describe, show: ["Name:", "Conditions: .. ScalingActive"], mark: missing request for cpu }
load:
  - { of: top pods, mark: shop-, varies: [numbers, unmarked] }
nodes:
  - { of: get events, mark: TriggeredScaleUp, varies: [numbers, length] }
