id: security-context
added: 2
namespace: security-context
needsSuccess: true
start: [start/pods.yaml]
steps:
  - id: guess
    type: predict
    options: [root, ordinary, account]
    right: root
  - id: who
    type: observe
    guess: guess
    commands:
      - kubectl exec plain -- id
    checks:
      - { id: uid, answer: pods/plain, is: 0 }
  - id: why-not-root
    type: read
  - id: non-root
    type: do
    rows: 18
    problems: [runs-as-root]
    files: [files/worker.yaml]
    commands:
      - { run: kubectl apply -f files/worker.yaml, shown: "" }
      - { run: kubectl describe pod worker, shown: "" }
    options: [chosen, stopped, warned]
    right: stopped
    checks:
      - { id: applied, object: pods -l app=worker }
      - { id: read, after: applied, request: { command: kubectl describe, resource: pods, namespace: security-context, orEvents: true } }
  - id: user
    type: do
    files: [files/worker.yaml]
    commands:
      - { run: kubectl apply -f files/worker.yaml, shown: "" }
      - kubectl exec deployment/worker -- id
      - { run: kubectl exec deployment/worker -- touch /etc/note, isQuoted: true }
    checks:
      - { id: uid, exec: "test $(id -u) = 1000 && echo right", from: app=worker, contains: right }
      - { id: gid, after: uid, exec: "test $(id -g) = 3000 && echo right", from: app=worker, contains: right }
  - id: read-only
    type: do
    about: deployments.apps/worker
    files: [files/worker.yaml]
    commands:
      - { run: kubectl apply -f files/worker.yaml, shown: "" }
      - kubectl exec deployment/worker -- touch /tmp/note /data/note
    options: [both, tmp, data]
    right: tmp
    checks:
      - { id: locked, exec: "touch /tmp/.check 2>&1 || true", from: app=worker, contains: Read-only file system }
  - id: powers
    type: read
  - id: capability
    type: repair
    files: [files/web.yaml]
    commands:
      - { run: kubectl apply -f files/web.yaml, shown: "" }
      - { run: kubectl logs deployment/web, shown: "" }
    checks:
      - { id: applied, object: &web deployments.apps/web }
      - { id: serves, after: applied, exec: curl -sS localhost, from: app=web, contains: nginx }
    keeps:
      - id: few
        after: applied
        cel: >-
          object.spec.template.spec.containers.all(c, [c.securityContext].all(s, !s.?privileged.orValue(false)
          && s.capabilities.drop.exists(d, d.upperAscii() == 'ALL')
          && s.capabilities.?add.orValue([]).all(a, a.upperAscii() in ['CHOWN', 'SETUID', 'SETGID', 'NET_BIND_SERVICE'])))
        of: *web
  - id: standards
    type: read
  - id: enforce
    type: do
    rows: 18
    commands:
      - run: kubectl label namespace security-context pod-security.kubernetes.io/enforce=restricted
        shown: kubectl label namespace security-context pod-security.kubernetes.io/enforce=___
      - { run: kubectl run test --image=nginx, shown: "" }
      - { run: kubectl get pods, hasButton: true }
    options: [runs, deleted, changed]
    right: runs
    checks:
      - &restricted
        id: label
        cel: object.metadata.labels['pod-security.kubernetes.io/enforce'] == 'restricted'
        of: namespaces/security-context
      - { id: tried, request: { verb: create, resource: pods, namespace: security-context, code: 403 } }
    mistakes:
      - id: early
        cel: "!others.exists(n, n.metadata.labels.exists(k, k == 'pod-security.kubernetes.io/enforce' && n.metadata.labels[k] == 'restricted'))"
        of: pods/test
        with: namespaces/security-context
  - id: write
    type: do
    view: objects
    about: pods/shop
    files: [files/shop.yaml]
    solution: [solutions/shop.yaml]
    examples: [files/worker.yaml, capability]
    commands:
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
    objects:
      - { id: shop, object: pods/shop }
    checks:
      # The fields count too, because the label may have been removed for a moment.
      - id: admitted
        cel: >-
          object.spec.containers.all(c, [c.securityContext].all(s, !s.allowPrivilegeEscalation && 'ALL' in s.capabilities.drop
          && (s.runAsNonRoot || object.spec.securityContext.runAsNonRoot)
          && (has(s.seccompProfile) || has(object.spec.securityContext.seccompProfile))))
        of: pods/shop
      - { id: locked, after: admitted, cel: "object.spec.containers.all(c, c.securityContext.readOnlyRootFilesystem)", of: pods/shop }
      - { id: page, after: locked, http: "http://{{shop.status.podIP}}:8080", from: run=client, contains: nginx }
    keeps:
      - *restricted
    mistakes:
      - { id: image, cel: "!object.spec.containers.exists(c, c.image.contains('nginx-unprivileged'))", of: pods/shop }
      - id: tmp
        after: locked
        cel: >-
          !object.spec.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.mountPath.matches('^/tmp/?$') && !m.?readOnly.orValue(false)))
        of: pods/shop
  - id: whole-cluster
    type: read
    optional: true
  - id: recap
    type: recap
    questions:
      - { id: guard, options: [another, refuses, root], right: refuses }
      - { id: scenario, options: [group, role, level], right: group }
