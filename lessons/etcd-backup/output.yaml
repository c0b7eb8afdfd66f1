log:
  - { of: --find, mark: "{{word}}", ignore: "{{word}}", varies: unmarked }
save:
  - { of: --dry-run, mark: dry run, translate: dry run, varies: unmarked }
restore:
  - { of: restore, mark: [Secret bookshop, ConfigMap etcd-backup/later], translate: [Restored revision, To go back], varies: unmarked }
node-save:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: snapshot status, mark: TOTAL KEYS, varies: unmarked }
unpack:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: snapshot restore, translate: Restored the snapshot }
switch:
  - { of: ssh, hide: [You are root, Each node has] }
  - { of: get secrets, mark: payment }
