id: my-lesson
minutes: 5
# The lesson gets a lab of its own. With learner.yaml, it offers Retry this step, Show me and Start here.
ownLab: true
# Drydock makes this namespace, and applies the files of `start` in it.
namespace: my-lesson
start: [start/web.yaml]
# A command that fails in the terminal passes no `request` check.
needsSuccess: true
# The texts of the steps are in ko.md and en.md. One of the two is enough.
steps:
  - id: guess
    type: predict
    options: [replaced, stays]
    right: stays
  - id: scale
    type: do
    guess: guess
    commands:
      - kubectl scale deployment/web --replicas=3
    checks:
      - { id: ready, pods: app=web, ready: 3 }
    mistakes:
      - { id: by-hand, object: pods -l run }
  - id: recap
    type: recap
