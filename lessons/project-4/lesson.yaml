id: project-4
milestone: 4
namespace: guestbook
steps:
  - id: state
    type: read
  - id: keep
    type: do
    files: [files/db.yaml]
    solution: [solutions/db.yaml]
    examples: ["lesson:volumes/write", "lesson:statefulset/complete"]
    commands:
      - { run: kubectl apply -f db.yaml, shown: "" }
    deletes: [deployments.apps/db]
    checks:
      - { id: trial, trial: data }
