id: configuration
namespace: configuration
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [none, both, file]
    right: file
  - id: why-configmaps
    type: read
    covers: [settings-files-port]
  - id: env
    type: do
    view: objects
    about: configmaps/settings
    files: [files/shop-app.yaml]
    ask:
      - { id: colour, pattern: "[a-z]{3,12}" }
    commands:
      - "kubectl create configmap settings --from-literal=color={{colour}}"
      - { run: kubectl apply -f files/shop-app.yaml, shown: "" }
      - kubectl logs deployment/shop
    checks:
      - { id: map, object: configmaps/settings, equals: { data.color | data.colour: "{{colour}}" } }
      - { id: read, logs: app=shop, contains: "variable: {{colour}}, file: {{colour}}" }
    mistakes:
      - id: spelling
        cel: has(object.data.colour) && !(others[0].spec.template.spec.containers[0].env[0].valueFrom.configMapKeyRef.key in object.data)
        of: configmaps/settings
        with: deployments.apps/shop
  - id: change
    type: do
    about: configmaps/settings
    guess: guess
    ask:
      - { id: other, pattern: "[a-z]{3,12}", except: "{{colour}}" }
    commands:
      - { run: kubectl edit configmap settings, shown: kubectl edit ___ }
      - { run: kubectl logs deployment/shop --tail=3, shown: kubectl logs deployment/shop --tail=3 }
    checks:
      - { id: map, object: configmaps/settings, equals: { data.color | data.colour: "{{other}}" } }
      - { id: half, logs: app=shop, contains: "variable: {{colour}}, file: {{other}}" }
    mistakes:
      - { id: replaced, event: Scheduled, about: pods/shop- }
      - { id: restarted, logs: app=shop, contains: "variable: {{other}}," }
  - id: variable-or-file
    type: read
  - id: restart
    type: do
    about: fresh
    commands:
      - kubectl rollout restart deployment/shop
    objects:
      - { id: fresh, new: pods -l app=shop }
    checks:
      - { id: replaced, event: Scheduled, about: pods/shop- }
      - { id: read, logs: app=shop, contains: "variable: {{other}}, file: {{other}}", after: replaced }
  - id: secret
    type: do
    scroll: top
    about: aws
    rows: 15
    ask:
      - { id: key, pattern: "[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?" }
    commands:
      - "kubectl create secret generic aws --from-literal=key={{key}}"
      - { run: kubectl get secret aws -o yaml, shown: kubectl get secret aws -o ___ }
      - { run: "kubectl exec deployment/shop -- sh -c \"echo {{aws.data.key}} | base64 -d\"", isQuoted: true }
    objects:
      - { id: aws, object: secrets/aws }
    options: [encrypted, encoded]
    right: encoded
    checks:
      - { id: there, object: secrets/aws, has: [data.key] }
      - { id: read, request: { command: kubectl get, resource: secrets, name: aws } }
    covers: [aws-keys]
  - id: why-secrets
    type: read
    covers: [secret-configmap]
  - id: missing
    type: repair
    about: deployments.apps/report
    rows: 18
    files: [files/report-app.yaml]
    commands:
      - { run: kubectl apply -f files/report-app.yaml, shown: "" }
      - { run: kubectl describe pod -l app=report, shown: "" }
    checks:
      - { id: ready, condition: Available, of: deployments.apps/report }
  - id: complete
    type: do
    added: 1
    view: objects
    about: deployments.apps/mail
    files: [files/mail.yaml]
    commands:
      - { run: kubectl apply -f files/mail.yaml, shown: "" }
    checks:
      - { id: ready, pods: app=mail, ready: 1 }
      - { id: read, env: PASSWORD, from: app=mail, sameAs: secrets/mail-login, key: password, after: ready }
    mistakes:
      - id: reference
        cel: >-
          object.spec.template.spec.containers[0].env.exists(e,
          e.valueFrom.secretKeyRef.name != 'mail-login' || e.valueFrom.secretKeyRef.key != 'password')
        of: deployments.apps/mail
  - id: write
    type: do
    optional: true
    added: 1
    view: objects
    about: pods/pay
    files: [files/pay.yaml]
    solution: [solutions/pay.yaml]
    examples: [complete, env]
    commands:
      - { run: kubectl apply -f files/pay.yaml, shown: "" }
    checks:
      - { id: map, object: configmaps/pay, equals: { data.CURRENCY: KRW } }
      - id: secret
        cel: >-
          object.data.TOKEN == 'dGVzdDEyMzQ='
        of: secrets/pay
      - id: variables
        cel: >-
          object.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'CURRENCY')
          ? c.env.exists(e, e.name == 'CURRENCY' && e.?valueFrom.?configMapKeyRef.?name.orValue('') == 'pay' && e.valueFrom.configMapKeyRef.key == e.name)
          : c.?envFrom.orValue([]).exists(e, e.?configMapRef.?name.orValue('') == 'pay' && !has(e.prefix)))
          && object.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'TOKEN')
          ? c.env.exists(e, e.name == 'TOKEN' && e.?valueFrom.?secretKeyRef.?name.orValue('') == 'pay' && e.valueFrom.secretKeyRef.key == e.name)
          : c.?envFrom.orValue([]).exists(e, e.?secretRef.?name.orValue('') == 'pay' && !has(e.prefix)))
        of: pods/pay
      - { id: ready, env: CURRENCY, pod: pay, is: KRW, after: variables }
      - { id: value, env: TOKEN, pod: pay, is: test1234, after: variables }
    keeps:
      - id: image
        after: variables
        cel: object.spec.containers.exists(c, c.image.matches('(^|/)nginx([:@]|$)'))
        of: pods/pay
    mistakes:
      - id: token
        cel: >-
          object.?data.?TOKEN.orValue('') != 'dGVzdDEyMzQ='
        of: secrets/pay
      - id: no-map
        cel: >-
          !object.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'CURRENCY')
          ? c.env.exists(e, e.name == 'CURRENCY' && e.?valueFrom.?configMapKeyRef.?name.orValue('') == 'pay' && e.valueFrom.configMapKeyRef.key == e.name)
          : c.?envFrom.orValue([]).exists(e, e.?configMapRef.?name.orValue('') == 'pay' && !has(e.prefix)))
        of: pods/pay
      - id: no-secret
        cel: >-
          !object.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'TOKEN')
          ? c.env.exists(e, e.name == 'TOKEN' && e.?valueFrom.?secretKeyRef.?name.orValue('') == 'pay' && e.valueFrom.secretKeyRef.key == e.name)
          : c.?envFrom.orValue([]).exists(e, e.?secretRef.?name.orValue('') == 'pay' && !has(e.prefix)))
        of: pods/pay
      - { id: deployment, object: deployments.apps/pay }
  - id: recap
    type: recap
    questions:
      - { id: image, options: [change, build], right: change }
      - { id: scenario, options: [hidden, deleted, late], right: hidden }
