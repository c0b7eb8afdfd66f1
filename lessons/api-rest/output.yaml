verbose:
  - { of: -v=6, mark: GET, hide: Config loaded }
read:
  - { of: curl, show: ['.. "metadata"', '"name": "web" .. "namespace"', '"status": {', '"podIP"'], mark: '"podIP"' }
create:
  - { of: curl, run: 2, mark: AlreadyExists }
change:
  - { of: PATCH, show: ['.. "namespace"', '"labels" .. }'], mark: '"via"' }
  - { of: --show-labels, mark: via=http, ignore: change-me }
watch:
  - { of: watch=1, mark: DELETED, varies: unmarked }
  - { of: -X DELETE, show: '.. "namespace"' }
