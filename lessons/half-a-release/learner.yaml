shop:
  wrong:
    - { do: [kubectl rollout undo deployment/shop], meets: image, undo: [kubectl rollout undo deployment/shop] }
    - do: [{ run: kubectl edit deployment/shop, replace: "readinessProbe:", with: "livenessProbe:" }]
      meets: probe
      undo: [kubectl rollout undo deployment/shop]
  sees: [Readiness probe failed]
  instead:
    - { run: kubectl get events, until: Readiness probe failed }
    - { run: kubectl edit deployment/shop, replace: "port: 80", with: "port: 8080" }
