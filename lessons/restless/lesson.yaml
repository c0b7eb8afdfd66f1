id: restless
namespace: restless
broken: [start/report.yaml]
steps:
  - id: report
    type: repair
    commands:
      - { run: kubectl set resources deployment/report --limits=memory=200Mi, shown: "" }
    objects:
      - { id: report, object: deployments.apps/report }
    checks:
      - { id: done, logs: app=report, contains: The report is ready, inEach: true }
      - { id: current, object: deployments.apps/report, equals: { status.replicas: 1, status.updatedReplicas: 1 }, after: done }
    keeps:
      - { id: limit, object: deployments.apps/report, atMost: { spec.template.spec.containers.0.resources.limits.memory: 256Mi } }
