claim:
  - { of: get pvc, cutAt: VOLUMEATTRIBUTESCLASS, mark: Pending }
  - { of: describe, show: [".. Status:", "Events: .."], mark: WaitForFirstConsumer }
survive:
  - { of: rollout status, mark: successfully rolled out, varies: unmarked }
grow:
  - { of: get pvc, cutAt: VOLUMEATTRIBUTESCLASS, mark: 2Gi }
reclaim:
  - { of: get pv, cutAt: STORAGECLASS, mark: Delete }
by-hand:
  - { of: get pvc, cutAt: VOLUMEATTRIBUTESCLASS, mark: old-archive }
