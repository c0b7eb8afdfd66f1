discover:
  - { of: -o yaml, hide: [annotations, last-applied], mark: "kind: Website" }
create:
  - { of: explain, mark: replicas }
  - { of: apply, mark: less than or equal to 3 }
reconcile:
  - { of: get deployments, mark: shop 2/2 }
versions:
  - { of: apply, mark: no matches for kind }
  - { of: api-resources, mark: policy/v1 }
