id: rbac
namespace: rbac
start: [start/robot.yaml]
resources: [namespaces/rbac-shop, clusterrolebindings.rbac.authorization.k8s.io/robot-views]
steps:
  - id: guess
    type: predict
    options: ["yes", "no"]
    right: "no"
  - id: identity
    type: read
    covers: [pod-account]
  - id: account
    type: do
    view: objects
    about: "serviceaccounts/{{name}}"
    rows: 14
    ask:
      - { id: name, pattern: "[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?", except: deploy-bot } # the last task needs this name
    commands:
      - "kubectl create serviceaccount {{name}}"
      - "kubectl set serviceaccount deployment/robot {{name}}"
      - { run: kubectl exec deployment/robot -- ls /var/run/secrets/kubernetes.io/serviceaccount, hasButton: true }
      - kubectl exec deployment/robot -- sh /ask/pods.sh
    options: [unknown, rights]
    right: rights
    objects:
      - { id: robot, new: pods -l app=robot }
    checks:
      - { id: account, object: "serviceaccounts/{{name}}" }
      - { id: used, object: pods -l app=robot, equals: { spec.serviceAccountName: "{{name}}" } }
      - { id: refused, request: { user: "system:serviceaccount:rbac:{{name}}", resource: pods, command: "", code: 403 } }
  - id: role
    type: do
    about: roles.rbac.authorization.k8s.io/reader
    commands:
      - kubectl create role reader --verb=get --verb=list --resource=pods
      - { run: "kubectl get pods --as=system:serviceaccount:rbac:{{name}}", shown: "kubectl get pods --as=system:serviceaccount:rbac:___" }
    options: [verb, who]
    right: who
    checks:
      - { id: role, object: roles.rbac.authorization.k8s.io/reader }
      - { id: tried, request: { user: "system:serviceaccount:rbac:{{name}}", resource: pods, mayFail: true } }
    keeps:
      - id: lists
        after: role
        cel: >-
          object.rules.exists(r, r.apiGroups.exists(g, g in ['', '*']) && r.resources.exists(k, k in ['pods', '*'])
          && r.verbs.exists(v, v in ['list', '*']) && !has(r.resourceNames))
        of: &reader roles.rbac.authorization.k8s.io/reader
      - { id: reads, after: lists, cel: "object.rules.all(r, r.verbs.all(v, v in ['get', 'list', 'watch']))", of: *reader }
  - id: who-may-what
    type: read
    covers: [which-action-which, tied-user-group]
  - id: bind
    type: do
    about: rolebindings.rbac.authorization.k8s.io/reads
    rows: 14
    guess: guess
    commands:
      - "kubectl create rolebinding reads --role=reader --serviceaccount=rbac:{{name}}"
      - { run: "kubectl get pods --as=system:serviceaccount:rbac:{{name}}", shown: "" }
      - { run: "kubectl get pods --as=system:serviceaccount:rbac:{{name}} -n rbac-shop", shown: "" }
      - kubectl exec deployment/robot -- sh /ask/pods.sh
    deletes: [roles.rbac.authorization.k8s.io/reader]
    checks:
      - { id: may, access: list pods, user: "system:serviceaccount:rbac:{{name}}" }
      - { id: itself, request: { user: "system:serviceaccount:rbac:{{name}}", resource: pods, command: "", code: 200 } }
      - { id: other, request: { user: "system:serviceaccount:rbac:{{name}}", resource: pods, namespace: rbac-shop, code: 403 } }
    keeps:
      - { id: delete, access: delete pods, user: "system:serviceaccount:rbac:{{name}}", allowed: false }
    mistakes:
      - { id: user, access: list pods, user: "{{name}}" }
      - id: lists
        cel: "!object.rules.exists(r, r.resources.exists(k, k in ['pods', '*']) && r.verbs.exists(v, v in ['list', '*']))"
        of: *reader
  - id: cluster-wide
    type: do
    about: clusterrolebindings.rbac.authorization.k8s.io/robot-views
    commands:
      - "kubectl create clusterrolebinding robot-views --clusterrole=view --serviceaccount=rbac:{{name}}"
      - { run: "kubectl get pods --as=system:serviceaccount:rbac:{{name}} -n kube-system", shown: "" }
    checks:
      - { id: may, access: list pods, user: "system:serviceaccount:rbac:{{name}}", namespace: rbac-shop }
      - { id: system, after: may, request: { user: "system:serviceaccount:rbac:{{name}}", resource: pods, code: 200 } }
    covers: [tied-user-group]
    keeps:
      - { id: name, after: may, object: clusterrolebindings.rbac.authorization.k8s.io/robot-views }
  - id: least
    type: repair
    about: narrow
    objects:
      - { id: narrow, object: rolebindings.rbac.authorization.k8s.io, namespace: rbac-shop }
    commands:
      - { run: kubectl delete clusterrolebinding robot-views, shown: "" }
      - { run: "kubectl create rolebinding views --clusterrole=view --serviceaccount=rbac:{{name}} -n rbac-shop", shown: "" }
    checks:
      - { id: system, access: list pods, user: "system:serviceaccount:rbac:{{name}}", namespace: kube-system, allowed: false }
      - { id: shop, access: list pods, user: "system:serviceaccount:rbac:{{name}}", namespace: rbac-shop, after: system }
    keeps:
      - { id: secrets, access: get secrets, user: "system:serviceaccount:rbac:{{name}}", namespace: rbac-shop, allowed: false }
  - id: scope
    type: read
  - id: complete
    type: do
    added: 1
    view: objects
    about: rolebindings.rbac.authorization.k8s.io/audit-bot
    files: [files/audit-bot.yaml]
    solution: [solutions/audit-bot.yaml]
    commands:
      - { run: kubectl apply -f files/audit-bot.yaml, shown: "" }
    checks:
      - { id: pods, access: list pods, user: &audit-bot "system:serviceaccount:rbac:audit-bot" }
      - { id: jobs, access: list jobs.batch, user: *audit-bot }
    keeps:
      - { id: reads, access: delete jobs.batch, user: *audit-bot, allowed: false }
    mistakes:
      - { id: group, cel: "!object.rules.exists(r, 'batch' in r.apiGroups)", of: roles.rbac.authorization.k8s.io/audit-bot }
      - { id: subject, cel: "!object.subjects.exists(s, s.name == 'audit-bot')", of: rolebindings.rbac.authorization.k8s.io/audit-bot }
  - id: write
    type: do
    added: 1
    view: objects
    about: rolebindings.rbac.authorization.k8s.io/deploy-bot
    files: [files/deploy-bot.yaml]
    solution: [solutions/deploy-bot.yaml]
    examples: [solutions/audit-bot.yaml]
    commands:
      - { run: kubectl apply -f files/deploy-bot.yaml, shown: "" }
    checks:
      - { id: account, object: serviceaccounts/deploy-bot }
      - { id: role, object: &role roles.rbac.authorization.k8s.io/deploy-bot }
      - { id: get, after: role, access: get deployments.apps, user: &deploy-bot "system:serviceaccount:rbac:deploy-bot" }
      - { id: patch, after: role, access: patch deployments.apps, user: *deploy-bot }
    keeps:
      - id: extra
        after: role
        cel: "!object.rules.exists(r, 'deployments' in r.resources) || object.rules.all(r, 'deployments' in r.resources)"
        of: *role
      - { id: group, after: extra, cel: "object.rules.all(r, 'apps' in r.apiGroups)", of: *role }
      - { id: resource, after: group, cel: "object.rules.all(r, r.resources == ['deployments'])", of: *role }
      - id: verbs
        after: resource
        cel: object.rules.all(r, r.verbs.all(v, v in ['get', 'patch'])) && ['get', 'patch'].all(v, object.rules.exists(r, v in r.verbs))
        of: *role
      - id: subject
        after: verbs
        cel: >-
          objects.exists(b, b.subjects.exists(s, s.kind == 'User' && s.name == 'system:serviceaccount:rbac:deploy-bot'
          || s.kind == 'ServiceAccount' && s.name == 'deploy-bot' && s[?'namespace'].orValue('rbac') == 'rbac'))
        of: rolebindings.rbac.authorization.k8s.io
      - { id: more, after: verbs, access: list pods, user: *deploy-bot, allowed: false }
      - { id: here, access: get deployments.apps, user: *deploy-bot, namespace: rbac-shop, allowed: false }
      - id: binding
        after: get
        object: rolebindings.rbac.authorization.k8s.io/deploy-bot
    mistakes:
      - { id: reference, cel: "object.roleRef.kind != 'Role' || object.roleRef.name != 'deploy-bot'", of: rolebindings.rbac.authorization.k8s.io/deploy-bot }
  - id: recap
    type: recap
    questions:
      - { id: reach, options: [everywhere, there], right: there }
      - { id: scenario, options: [add, replace, token], right: replace }
