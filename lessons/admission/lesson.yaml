id: admission
namespace: admission
resources: [namespaces/admission-team]
steps:
  - id: guess
    type: predict
    options: [pending, missing, refused]
    right: missing
  - id: added
    type: observe
    view: request
    rows: 100
    files: [files/small.yaml]
    commands:
      - { run: kubectl apply -f files/small.yaml, shown: "" }
      - { run: kubectl get pod small -o yaml, shown: "" }
      - run: kubectl get requesttraces --field-selector spec.name=small -o "custom-columns=VERB:.spec.verb,ADDED BY:.status.admission[*].plugin"
        hasButton: true
    checks:
      - { id: account, answer: pods/small, path: spec.serviceAccountName }
      - { id: seconds, answer: pods/small, path: spec.tolerations.0.tolerationSeconds }
    covers: [generated-values-defaults]
  - id: why-admission
    type: read
    covers: [admission]
  - id: refused
    type: observe
    view: inside
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    commands:
      - kubectl create deployment minus --image=nginx --replicas=-1
    options: [value, rights]
    right: value
    checks:
      - { id: refused, request: { resource: deployments, namespace: admission, code: 422 } }
  - id: own-rules
    type: read
  - id: quota
    type: do
    commands:
      - { run: kubectl delete pod small, shown: "" }
      - kubectl create quota ten --hard=pods=10
    checks:
      - { id: empty, absent: pods/small }
      - { id: quota, object: resourcequotas/ten, equals: { status.hard.pods: 10 } }
    covers: [upper-limit-namespace, limits-resources]
  - id: twelve
    type: do
    problems: [refused-quota]
    view: inside
    rows: 16
    guess: guess
    ask:
      - { id: name, pattern: "[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?" }
    commands:
      - { run: "kubectl create deployment {{name}} --image=nginx --replicas=12", shown: "kubectl create deployment {{name}} --image=nginx --replicas=___" }
      - { run: kubectl describe replicasets, shown: "" }
    objects:
      - { id: mine, object: "deployments.apps/{{name}}" }
    options: [forbidden, quota, requested]
    right: quota
    checks:
      - { id: wanted, object: "deployments.apps/{{name}}", equals: { spec.replicas: 12 } }
      - { id: failed, event: FailedCreate, contains: exceeded quota }
    keeps:
      - id: image
        cel: objects.all(d, d.metadata.name != '{{name}}' || d.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx([:@]|$)')))
        of: deployments.apps
    mistakes:
      - { id: sums, cel: "objects.exists(q, q.spec.hard.exists(key, key.matches('cpu|memory')))", of: resourcequotas }
    covers: [admission-no-more]
  - id: mend
    type: repair
    view: apps
    commands:
      - { run: "kubectl scale deployment/{{name}} --replicas=10", shown: "" }
    objects:
      - { id: now, object: "deployments.apps/{{name}}" }
    checks:
      - { id: whole, object: "deployments.apps/{{name}}", equals: { status.readyReplicas: "{{now.spec.replicas}}" } }
    keeps:
      - { id: quota, object: resourcequotas, has: [spec.hard.pods] }
  - id: quota-or-range
    type: read
    added: 2
  - id: defaults
    type: do
    added: 2
    files: [files/team.yaml, files/defaults.yaml]
    commands:
      - { run: kubectl apply -f files/team.yaml, shown: "" }
      - { run: kubectl apply -f files/defaults.yaml, shown: "" }
      - run: kubectl get pods -n admission-team -o "custom-columns=NAME:.metadata.name,REQUEST:.spec.containers[0].resources.requests.memory,LIMIT:.spec.containers[0].resources.limits.memory"
        hasButton: true
    options: [none, default, max]
    right: none
    checks:
      - { id: runs, pods: app=team-app, namespace: admission-team, ready: 1 }
      - { id: range, object: limitranges/defaults, namespace: admission-team }
  - id: new-pods
    type: do
    added: 2
    commands:
      - { run: kubectl rollout restart deployment/team-app -n admission-team, shown: "" }
      - run: kubectl get pods -n admission-team -o "custom-columns=NAME:.metadata.name,REQUEST:.spec.containers[0].resources.requests.memory,LIMIT:.spec.containers[0].resources.limits.memory"
        hasButton: true
    deletes: [deployments.apps/team-app]
    checks:
      - id: filled
        cel: objects.exists(p, p.status.phase == 'Running' && 'kubernetes.io/limit-ranger' in p.metadata.annotations)
        of: pods -l app=team-app
        namespace: admission-team
    keeps:
      - id: template
        cel: objects.all(d, d.spec.template.spec.containers.all(c, !c.?resources.?limits.hasValue() && !c.?resources.?requests.hasValue()))
        of: deployments.apps
        namespace: admission-team
  - id: recap
    type: recap
    questions:
      - { id: where, options: [logs, set], right: set }
      - { id: scenario, options: [range, quota, role], right: range }
