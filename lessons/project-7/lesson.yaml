id: project-7
milestone: 7
namespace: guestbook
steps:
  - id: rush
    type: read
  - id: scale
    type: do
    problems: [autoscaler-maximum]
    files: [files/api.yaml, files/hpa.yaml]
    solution: [solutions/api.yaml, solutions/hpa.yaml]
    examples: ["lesson:autoscaling/complete", "lesson:requests/reservations"]
    commands:
      - { run: kubectl apply -f api.yaml, shown: "" }
      - { run: kubectl apply -f hpa.yaml, shown: "" }
    checks:
      - { id: request, object: deployments.apps/api, equals: { spec.template.spec.containers.0.resources.requests.cpu: 50m } }
      - { id: range, object: horizontalpodautoscalers.autoscaling, equals: { spec.scaleTargetRef.name: api, spec.minReplicas: 2, spec.maxReplicas: 4 } }
      - id: target
        after: range
        of: horizontalpodautoscalers.autoscaling
        cel: >-
          objects.exists(h, h.spec.metrics.exists(m,
          m.resource.name == 'cpu' && (m.resource.target.averageUtilization == 50 || m.resource.target.averageValue == '25m') ||
          m.containerResource.name == 'cpu' && m.containerResource.target.averageUtilization == 50))
      - { id: trial, trial: load }
    mistakes:
      - id: pinned
        of: deployments.apps/api
        cel: object.metadata.annotations['kubectl.kubernetes.io/last-applied-configuration'].matches('"replicas":.*"cpu":')
