id: by-name
minutes: 5
namespace: by-name
steps:
  - id: begin
    type: do
    commands: [kubectl create configmap begun]
    checks: [{ id: it, object: configmaps/begun }]
  # 0.6 labels the namespace teacher.by-name, so its learners are stuck here.
  - id: finish
    type: do
    commands: [kubectl label namespace by-name stage=done]
    checks:
      - { id: it, object: namespaces -l lab.drydock.dev/lesson=by-name, equals: { metadata.labels.stage: done } }
    keeps: [{ id: begun, object: configmaps/begun }]
  - { id: recap, type: recap }
