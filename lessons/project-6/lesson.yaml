id: project-6
milestone: 6
namespace: guestbook
steps:
  - id: second-lock
    type: read
  - id: isolate
    type: do
    files: [files/policy.yaml]
    solution: [solutions/policy.yaml]
    examples: ["lesson:network-policy/write"]
    commands:
      - { run: kubectl apply -f policy.yaml, shown: "" }
    checks:
      - { id: trial, trial: isolation }
