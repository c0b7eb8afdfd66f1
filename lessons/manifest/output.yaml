four-fields:
  - { of: explain, mark: "FIELD:" }
twice:
  - { of: diff, show: " spec: ..", mark: " replicas:" }
typo:
  - { of: apply, mark: unknown field }
tab:
  - { of: apply, mark: line 4 }
complete:
  - { of: explain, show: [".. FIELD:", "FIELDS: .."], mark: containerPort }
draft:
  - { of: --dry-run, mark: "status: {}" }
