wrong-home:
  - { of: describe, show: ["Name:", "State: Waiting .. Exit Code:"], mark: "Exit Code:" }
failing:
  - { of: describe, show: ["Name:", "Backoff Limit:", "Pods Statuses:", "Events: .."], mark: BackoffLimitExceeded }
cron:
  - { of: get jobs, mark: tick-, varies: length }
