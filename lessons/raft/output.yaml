roles:
  - { of: raftmembers, mark: Leader, varies: numbers }
election:
  - { of: get raftmembers, mark: Leader, varies: numbers }
replicate:
  - { of: raftentries, mark: configmaps/note, varies: [numbers, unmarked] }
back:
  - { of: -o yaml, mark: "word:" }
