id: locked-out
namespace: locked-out
start: [start/rights.yaml]
steps:
  - id: intern
    type: repair
    commands:
      - { run: kubectl create rolebinding intern-reads --role=reader --user=intern, shown: "" }
    checks:
      - { id: may, access: list pods, user: intern }
    keeps:
      - { id: secrets, access: get secrets, user: intern, allowed: false }
      - { id: elsewhere, access: list pods, user: intern, namespace: kube-system, allowed: false }
      - { id: others, access: list pods, user: somebody-else, allowed: false }
      - { id: delete, access: delete pods, user: intern, allowed: false, after: secrets }
      - { id: more, access: list configmaps, user: intern, allowed: false, after: secrets }
