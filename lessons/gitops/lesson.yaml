id: gitops
namespace: gitops
needs: [git]
repository: true
resources:
  - dockerimages.lab.drydock.dev -l name=notice-board
# Argo CD's own definition may be installed, so no check reads a field that only the lab's has.
steps:
  - id: guess
    type: predict
    options: [five, three, error]
    right: three
  - id: source-of-truth
    type: read
    covers: [argo-cd]
  - id: connect
    type: do
    layout: graph
    files: [files/k8s/board.yaml, files/application.yaml]
    commands:
      - git add .
      - git commit -m "First version"
      - { run: kubectl apply -f application.yaml, hasButton: true }
      - kubectl get applications
    checks:
      - { id: read, object: applications.argoproj.io/board, has: [status.sync.revision] }
      - { id: synced, object: applications.argoproj.io/board, has: [status.history.0] }
      - { id: ready, after: synced, pods: app=board, ready: 3 }
  - id: pipeline
    type: do
    ask:
      - { id: word, pattern: "[a-z][a-z0-9]{3,15}" }
    files: [files/.github/workflows/release.yml, files/index.html]
    commands:
      - git commit -am "Change the notice"
      - drydock workflow run
      - git log --oneline
    options: [apply, order, early]
    right: order
    checks:
      - { id: edited, file: files/index.html, contains: "{{word}}", lacks: NOTHING }
      - { id: pushed, after: edited, inOrder: true, object: "dockerimages.lab.drydock.dev -l name=notice-board,place=registry" }
      - id: released
        after: pushed
        # The learner may have synced it already.
        cel: >-
          object.status.sync.status == 'OutOfSync' ||
          others.exists(d, d.spec.template.spec.containers[0].image.contains('notice-board'))
        of: applications.argoproj.io/board
        with: deployments.apps/board
    covers: [github-actions]
  - id: ci-and-cd
    type: read
  - id: sync
    type: do
    layout: graph
    files: [files/application.yaml]
    commands:
      - { run: kubectl apply -f application.yaml, hasButton: true }
      - { run: kubectl exec deploy/board -- curl -sS localhost, shown: "" }
    checks:
      - { id: automated, object: applications.argoproj.io/board, equals: { spec.syncPolicy.automated.enabled: true } }
      - id: synced
        after: automated
        object: applications.argoproj.io/board
        equals: { status.sync.status: Synced, status.health.status: Healthy }
      - { id: shown, after: synced, http: "http://localhost", from: app=board, contains: "{{word}}" }
  - id: drift
    type: do
    guess: guess
    commands:
      - { run: kubectl scale deployment board --replicas=5, shown: "" }
    objects:
      - { id: release, object: applications.argoproj.io/board, isSnapshot: true }
    checks:
      - id: healed
        object: applications.argoproj.io/board
        has: [status.operationState.operation.sync.autoHealAttemptsCount]
      - { id: three, after: healed, object: deployments.apps/board, equals: { spec.replicas: 3, status.replicas: 3 } }
  - id: revert
    type: do
    commands:
      - { run: git revert --no-edit HEAD, shown: "" }
      - { run: git log --oneline, shown: "" }
    assumesOnce: [drydock workflow run, git revert --no-edit HEAD]
    checks:
      - id: committed
        cel: object.status.sync.status == 'Synced' && object.status.sync.revision != '{{release.status.sync.revision}}'
        of: applications.argoproj.io/board
      - id: old
        after: committed
        exec: "grep -q 'Today: {{word}}' /usr/share/nginx/html/index.html || echo gone"
        from: app=board
        contains: gone
      - id: synced
        after: old
        object: applications.argoproj.io/board
        equals: { status.sync.status: Synced, status.health.status: Healthy }
  - id: recap
    type: recap
    questions:
      - { id: who, options: [workflow, controller, git], right: controller }
      - { id: scenario, options: [commit, sync, wait], right: commit }
