id: project-6
milestone: 6
minutes: 8
namespace: guestbook
steps:
  - id: isolate
    type: do
    files: [files/policy.yaml]
    solution: [solutions/policy.yaml]
    commands:
      - { run: kubectl apply -f policy.yaml, shown: "" }
    checks:
      - { id: trial, trial: isolation }
