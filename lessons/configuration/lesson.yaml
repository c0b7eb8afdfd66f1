id: configuration
minutes: 14
namespace: configuration
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [none, both, file]
    right: file
  - id: env
    type: do
    view: objects
    about: configmaps/settings
    files: [files/shop.yaml]
    ask:
      - { id: colour, pattern: "[a-z]{3,12}" }
    commands:
      - "kubectl create configmap settings --from-literal=colour={{colour}}"
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
      - kubectl logs deployment/shop
    checks:
      - { id: map, object: configmaps/settings, equals: { data.colour: "{{colour}}" } }
      - { id: read, logs: app=shop, contains: "variable: {{colour}}, file: {{colour}}" }
    covers: [secret-configmap, settings-files-port]
  - id: change
    type: do
    about: configmaps/settings
    guess: guess
    ask:
      - { id: other, pattern: "[a-z]{3,12}" }
    commands:
      - { run: kubectl edit configmap settings, shown: kubectl edit ___ }
      - { run: kubectl logs deployment/shop --tail=3, shown: kubectl logs deployment/shop --tail=3 }
    checks:
      - { id: map, object: configmaps/settings, equals: { data.colour: "{{other}}" } }
      - { id: half, logs: app=shop, contains: "variable: {{colour}}, file: {{other}}" }
    covers: [settings-files-port]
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
    about: aws
    ask:
      - { id: key, pattern: "[A-Za-z0-9]{4,20}" }
    commands:
      - "kubectl create secret generic aws --from-literal=key={{key}}"
      - { run: kubectl get secret aws -o yaml, shown: kubectl get secret aws -o ___ }
      - "kubectl exec deployment/shop -- sh -c \"echo {{aws.data.key}} | base64 -d\""
    objects:
      - { id: aws, object: secrets/aws }
    options: [encrypted, encoded]
    right: encoded
    checks:
      - { id: there, object: secrets/aws }
      - { id: read, request: { command: kubectl get, resource: secrets, name: aws } }
    covers: [secret-configmap, aws-keys]
  - id: missing
    type: repair
    files: [files/report.yaml]
    commands:
      - { run: kubectl apply -f files/report.yaml, shown: "" }
      - { run: kubectl describe pod -l app=report, shown: "" }
    checks:
      - { id: failed, event: Failed, about: pods/report-, contains: couldn't find key }
      - { id: ready, condition: Available, of: deployments.apps/report }
  - id: recap
    type: recap
    questions:
      - { id: image, options: [change, build], right: change }
