id: project-3
milestone: 3
namespace: guestbook
steps:
  - id: from-the-browser
    type: read
  - id: route
    type: do
    files: [files/ingress.yaml]
    solution: [solutions/ingress.yaml]
    examples: ["lesson:ingress/write"]
    commands:
      - { run: kubectl apply -f ingress.yaml, shown: "" }
    checks:
      - { id: address, of: ingresses.networking.k8s.io, cel: "objects.exists(i, size(i.status.loadBalancer.ingress) > 0)" }
      - id: host
        of: ingresses.networking.k8s.io
        cel: >-
          objects.exists(i, i.spec.rules.exists(r, r.host == 'guestbook.localhost' &&
          r.http.paths.exists(p, p.backend.service.name == 'api' && p.pathType != 'Exact')))
      - { id: trial, trial: ingress }
    objects:
      - { id: ingress, object: ingresses.networking.k8s.io, prefer: size(object.status.loadBalancer.ingress) > 0 }
