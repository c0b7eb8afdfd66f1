id: kustomize
added: 2
namespace: kustomize
needsSuccess: true
start: [start/client.yaml]
steps:
  - id: guess
    type: predict
    options: [stale, live, replaced]
    right: replaced
  - id: base-and-overlays
    type: read
  - id: apply
    type: do
    scroll: top
    view: objects
    about: deployments.apps/dev-web
    rows: 18
    files: [files/base/web.yaml, files/dev/kustomization.yaml]
    commands:
      - kubectl kustomize files/dev
      - kubectl apply -k files/dev
    checks:
      - { id: ready, endpoints: dev-web, ready: 1, port: 80 }
    keeps:
      - { id: base, absent: deployments.apps/web }
  - id: image-and-replicas
    type: do
    about: deployments.apps/dev-web
    files: [files/dev/kustomization.yaml]
    commands:
      - { run: kubectl apply -k files/dev, shown: kubectl apply ___ files/dev }
    checks:
      - { id: written, file: files/dev/kustomization.yaml, contains: "1.28", lacks: "newTag: 1.28" }
      - id: image
        cel: object.spec.template.spec.containers.all(c, c.image.endsWith('nginx:1.28'))
        of: deployments.apps/dev-web
      - id: two
        after: image
        object: deployments.apps/dev-web
        equals: { spec.replicas: 2, status.replicas: 2, status.updatedReplicas: 2, status.readyReplicas: 2 }
  - id: environments
    type: read
    optional: true
  - id: patch
    type: do
    about: deployments.apps/dev-web
    files: [files/dev/debug.yaml, files/dev/kustomization.yaml]
    commands:
      - { run: kubectl apply -k files/dev, shown: "" }
    checks:
      - { id: listed, file: files/dev/kustomization.yaml, contains: debug.yaml }
      - { id: debug, env: LOG_LEVEL, from: env=dev, is: debug }
    mistakes:
      - { id: prefixed, file: files/dev/debug.yaml, contains: dev-web }
  - id: generator
    type: do
    about: deployments.apps/dev-web
    guess: guess
    files: [files/dev/kustomization.yaml]
    commands:
      - { run: kubectl apply -k files/dev, shown: "" }
      - { run: "kubectl get configmaps,pods -l env=dev", isQuoted: true }
    options: [edited, second]
    right: second
    checks:
      - { id: applied, cel: "objects.exists(c, c.data.GREETING == 'Aloha')", of: configmaps -l env=dev }
      - { id: running, after: applied, env: GREETING, from: env=dev, is: Aloha }
  - id: hash-in-the-name
    type: read
  - id: own
    type: do
    about: deployments.apps/prod-web
    files: [files/prod/kustomization.yaml]
    solution: [solutions/prod.yaml]
    examples: [files/dev/kustomization.yaml, image-and-replicas]
    commands:
      - { run: kubectl apply -k files/prod, shown: "" }
    checks:
      - id: image
        cel: object.spec.template.spec.containers.all(c, c.image.endsWith('nginx:1.27'))
        of: deployments.apps/prod-web
      - id: three
        cel: >-
          objects.exists(s, s.endpoints.filter(e, e.conditions.ready).size() == 3
          && s.endpoints.all(e, e.targetRef.name.startsWith('prod-web-')))
        of: endpointslices.discovery.k8s.io -l kubernetes.io/service-name=prod-web
      - { id: answers, after: three, http: "http://prod-web", from: run=client, contains: nginx }
      - { id: greeting, after: three, env: GREETING, from: env=prod, is: Welcome }
    keeps:
      - { id: prefix, absent: deployments.apps/web }
    mistakes:
      - { id: selector, cel: "object.spec.selector.?env.orValue('') != 'prod'", of: services/prod-web }
      - id: immutable
        cel: object.spec.selector.matchLabels.?env.orValue('') != 'prod' && others[0].spec.selector.env == 'prod'
        of: deployments.apps/prod-web
        with: services/prod-web
      - id: leftover
        cel: objects.exists(d, !(d.metadata.name in ['web', 'prod-web']))
        of: deployments.apps -l env=prod
  - id: kustomize-or-helm
    type: read
  - id: recap
    type: recap
    questions:
      - { id: where, options: [base, overlays, cluster], right: base }
      - { id: scenario, options: [stays, deleted, refused], right: stays }
