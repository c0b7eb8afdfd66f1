bind:
  - { of: describe, show: ["Name:", "Node:", "Events: .."], mark: default-scheduler }
score:
  - { of: schedulingdecisions, mark: 3/3, varies: numbers }
picky:
  - { of: describe, show: ["Name:", "Status:", "Node-Selectors:", "Events: .."], mark: didn't match }
  - { of: remedy, show: needs a node, translate: needs a node }
