id: project-2
milestone: 2
namespace: guestbook
steps:
  - id: back-end
    type: read
  - id: settings
    type: do
    files: [files/config.yaml]
    solution: [solutions/config.yaml]
    examples: ["lesson:configuration/complete"]
    commands:
      - { run: kubectl apply -f config.yaml, shown: "" }
    checks:
      - id: map
        of: configmaps/api
        cel: >-
          has(object.data.TITLE) && object.data.TITLE != '' &&
          object.data.DB_HOST in ['db', 'db.guestbook', 'db.guestbook.svc', 'db.guestbook.svc.cluster.local']
      - { id: secret, object: secrets/db, has: [data.DB_PASSWORD] }
  - id: database
    type: do
    files: [files/db.yaml]
    solution: [solutions/db.yaml]
    examples: ["lesson:manifest/line-by-line", "lesson:expose/why-services"]
    commands:
      - { run: kubectl apply -f db.yaml, shown: "" }
    checks:
      - { id: deployment, object: deployments.apps/db, equals: { spec.replicas: 1, spec.template.spec.containers.0.image: "redis:7-alpine" } }
      - { id: endpoints, endpoints: db, of: deployments.apps/db, ready: 1, port: 6379, updated: true }
      - { id: variable, env: DB_PASSWORD, from: app=db }
      - id: secret
        after: variable
        of: pods -l app=db
        cel: >-
          objects.exists(p, p.spec.containers.exists(c,
          c.envFrom.exists(e, e.secretRef.name == 'db') || c.env.exists(e, e.valueFrom.secretKeyRef.name == 'db')))
      - id: password
        from: app=db
        exec: redis-cli ping 2>&1 | grep -q NOAUTH && redis-cli -a "$DB_PASSWORD" config get appendonly
        contains: "yes"
  - id: api
    type: do
    files: [files/api.yaml]
    solution: [solutions/api.yaml]
    examples: ["lesson:manifest/line-by-line", "lesson:expose/why-services"]
    commands:
      - { run: kubectl apply -f api.yaml, shown: "" }
    checks:
      - { id: deployment, object: deployments.apps/api, equals: { spec.replicas: 2, spec.template.spec.containers.0.image: "guestbook-api:1" } }
      - { id: endpoints, endpoints: api, of: deployments.apps/api, ready: 2, port: 8080, updated: true }
      - id: map
        of: pods -l app=api
        cel: >-
          objects.exists(p, p.spec.containers.exists(c,
          c.envFrom.exists(e, e.configMapRef.name == 'api') || c.env.exists(e, e.valueFrom.configMapKeyRef.name == 'api')))
      - id: secret
        of: pods -l app=api
        cel: >-
          objects.exists(p, p.spec.containers.exists(c,
          c.envFrom.exists(e, e.secretRef.name == 'db') || c.env.exists(e, e.valueFrom.secretKeyRef.name == 'db')))
      - { id: trial, trial: entry }
    mistakes:
      - { id: pull, object: deployments.apps/api, equals: { spec.template.spec.containers.0.image: "guestbook-api:1", spec.template.spec.containers.0.imagePullPolicy: Always } }
