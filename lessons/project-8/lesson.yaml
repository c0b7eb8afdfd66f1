id: project-8
milestone: 8
namespace: guestbook
steps:
  - id: maintenance
    type: read
  - id: stop
    type: do
    files: [files/web.yaml]
    solution: [solutions/web.yaml]
    examples: ["lesson:probes/liveness", "lesson:rollout/zero-downtime"]
    commands:
      - { run: kubectl apply -f web.yaml, shown: "" }
    checks:
      - { id: probe, object: deployments.apps/web, has: [spec.template.spec.containers.0.readinessProbe] }
      - id: ready
        after: probe
        of: pods -l app=web
        cel: >-
          objects.size() > 0 && objects.all(p, has(p.metadata.deletionTimestamp) ||
          has(p.spec.containers[0].readinessProbe) && p.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
      - id: hook
        of: deployments.apps/web
        cel: >-
          objects.exists(d, d.spec.template.spec.containers.exists(c, has(c.lifecycle) && has(c.lifecycle.preStop) &&
          (has(c.lifecycle.preStop.sleep) || has(c.lifecycle.preStop.exec) &&
          !c.lifecycle.preStop.exec.command[0].contains(' ') && c.lifecycle.preStop.exec.command.join(' ').matches('sleep [1-9]'))))
  - id: drain
    type: do
    files: [files/budgets.yaml, files/api.yaml]
    solution: [solutions/budgets.yaml]
    examples: ["lesson:manifest/line-by-line"]
    commands:
      - { run: kubectl apply -f budgets.yaml, shown: "" }
    checks:
      - id: budgets
        of: poddisruptionbudgets.policy
        cel: >-
          ['web', 'api'].all(app, objects.exists(b, b.status.expectedPods > 0 && (b.spec.selector.matchLabels.app == app ||
          b.spec.selector.matchExpressions.exists(e, e.operator == 'In' && e.values == [app]))))
      - { id: trial, trial: drain }
    objects:
      - { id: ingress, object: ingresses.networking.k8s.io, prefer: size(object.status.loadBalancer.ingress) > 0 }
