too-many:
  - { of: describe, show: [".. Pods Status:", "Events: .."], mark: SuccessfulDelete }
too-few:
  - { of: -w, mark: [Terminating, Pending], varies: unmarked }
