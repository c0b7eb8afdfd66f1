id: helm
added: 2
namespace: helm
needsSuccess: true
start: [start/client.yaml]
steps:
  - id: guess
    type: predict
    options: [kept, reset, refused]
    right: reset
  - id: charts-and-releases
    type: read
    covers: [helm]
  - id: render
    type: observe
    rows: 16
    files: [files/greeter/templates/page.yaml]
    commands:
      - helm show values ./files/greeter
      - { run: helm template web ./files/greeter -s templates/page.yaml --set greeting=Hi, isQuoted: true }
    options: [hi, hello, error]
    right: hello
  - id: install
    type: do
    view: objects
    about: deployments.apps/web
    commands:
      - helm install web ./files/greeter --set page.greeting=Welcome
      - { run: "kubectl exec client -- curl -sS http://web", hasButton: true }
    checks:
      - { id: release, object: "secrets -l owner=helm,name=web,status=deployed" }
      - { id: page, after: release, http: "http://web", from: run=client, contains: Welcome }
      - { id: asked, after: page, packet: "from=client,to=web,sent=true,verdict=Delivered" }
    mistakes:
      - { id: other, cel: "!object.data['index.html'].contains('Welcome')", of: configmaps/web }
  - id: second
    type: do
    about: deployments.apps/test
    files: [files/test.yaml]
    commands:
      - { run: helm install web ./files/greeter -f files/test.yaml, isQuoted: true }
      - { run: helm install test ./files/greeter -f files/test.yaml, shown: helm install ___ ./files/greeter -f files/test.yaml }
      - helm list
    objects:
      - { id: working, object: "secrets -l owner=helm,name=web,status=deployed" }
    checks:
      - { id: release, object: "secrets -l owner=helm,name=test,status=deployed" }
      - { id: page, after: release, http: "http://test", from: run=client, contains: Testing }
    keeps:
      - { id: web, cel: "object.data['index.html'].contains('Welcome')", of: configmaps/web }
    mistakes:
      - { id: other, cel: "!object.data['index.html'].contains('Testing')", of: configmaps/test }
  - id: upgrade
    type: do
    about: deployments.apps/web
    guess: guess
    commands:
      - helm upgrade web ./files/greeter --set replicaCount=3 --wait
      - { run: "kubectl exec client -- curl -sS http://web", hasButton: true, isQuoted: true }
      - { run: helm get values web, isQuoted: true }
    checks:
      - { id: three, endpoints: web, of: deployments.apps/web, all: true, ready: 3, port: 80 }
      - { id: page, after: three, http: "http://web", from: run=client, contains: Hello }
    keeps:
      - { id: web, object: "secrets -l owner=helm,name=web" }
  - id: values-and-revisions
    type: read
  - id: rollback
    type: do
    about: deployments.apps/web
    commands:
      - helm rollback web {{good.metadata.labels.version}}
      - { run: helm history web, isQuoted: true }
    objects:
      - id: good # revision 1, if the release was installed again
        object: secrets -l owner=helm,name=web
        prefer: object.metadata.uid == '{{working.metadata.uid}}'
    checks:
      - { id: one, object: deployments.apps/web, equals: { spec.replicas: 1 } }
      - { id: page, after: one, http: "http://web", from: run=client, contains: Welcome }
  - id: keep-values
    type: do
    about: deployments.apps/web
    commands:
      - run: helm upgrade web ./files/greeter --reuse-values --set replicaCount=3
        shown: helm upgrade web ./files/greeter ___
    objects:
      - { id: upgraded, new: "secrets -l owner=helm,name=web,status=deployed" }
    checks:
      - { id: three, endpoints: web, of: deployments.apps/web, all: true, ready: 3, port: 80 }
      - id: revision
        after: three
        cel: objects.exists(s, s.metadata.name == '{{upgraded}}')
        of: secrets -l owner=helm,name=web,status=deployed
      - { id: page, after: three, http: "http://web", from: run=client, contains: Welcome }
    keeps:
      - { id: greeting, cel: "object.data['index.html'].contains('Welcome')", of: configmaps/web }
  - id: uninstall
    type: do
    commands:
      - helm uninstall test
      - helm list
    checks:
      - { id: objects, absent: deployments.apps/test }
      - { id: history, absent: secrets/sh.helm.release.v1.test.v1 }
  - id: template-language
    type: read
    files: [files/greeter/templates/deployment.yaml]
  - id: own
    type: do
    about: deployments.apps/night
    files: [files/mine/values.yaml, files/night.yaml, files/mine/templates/app.yaml]
    solution: [solutions/templates/app.yaml]
    examples: [files/greeter/templates/deployment.yaml, template-language]
    commands:
      - { run: helm upgrade --install day ./files/mine, shown: "" }
      - { run: helm upgrade --install night ./files/mine -f files/night.yaml, shown: "" }
    checks:
      - id: releases
        cel: >-
          ['day', 'night'].all(name, objects.exists(d, d.metadata.name == name
          && d.metadata.annotations['meta.helm.sh/release-name'] == name))
        of: deployments.apps
      - id: counts
        after: releases
        cel: >-
          objects.exists(d, d.metadata.name == 'day' && d.spec.replicas == 1 && d.status.readyReplicas == 1)
          && objects.exists(d, d.metadata.name == 'night' && d.spec.replicas == 2 && d.status.readyReplicas == 2)
        of: deployments.apps
      - { id: day, after: releases, env: MESSAGE, from: app=day, is: Open }
      - { id: night, after: releases, env: MESSAGE, from: app=night, is: Closed }
    keeps:
      - id: image
        after: releases
        cel: >-
          objects.all(d, !(d.metadata.name in ['day', 'night'])
          || d.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx([:@]|$)')))
        of: deployments.apps
    mistakes:
      - id: name
        cel: >-
          objects.exists(d, d.metadata.annotations['meta.helm.sh/release-name'] in ['day', 'night']
          && d.metadata.annotations['meta.helm.sh/release-name'] != d.metadata.name)
        of: deployments.apps
      - id: label
        cel: >-
          objects.exists(d, d.metadata.name in ['day', 'night'] && d.spec.template.metadata.labels.?app.orValue('') != d.metadata.name)
        of: deployments.apps
      - id: replicas
        cel: >-
          objects.exists(d, d.metadata.name == 'day' && d.spec.replicas != 1 || d.metadata.name == 'night' && d.spec.replicas != 2)
        of: deployments.apps
  - id: dependencies-and-hooks
    type: read
  - id: recap
    type: recap
    questions:
      - { id: twice, options: [releases, revisions, charts], right: releases }
      - { id: scenario, options: [namespace, laptop, repository], right: namespace }
