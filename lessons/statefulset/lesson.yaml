id: statefulset
namespace: statefulset
steps:
  - id: guess
    type: predict
    options: [next, random, same]
    right: same
  - id: ordered
    type: observe
    about: statefulsets.apps/web
    files: [files/web.yaml]
    commands:
      - { run: kubectl apply -f files/web.yaml, shown: "" }
      - { run: kubectl get pods, hasButton: true }
    options: [together, order]
    right: order
    checks:
      - { id: ready, podsOf: statefulsets.apps/web, ready: 3 }
  - id: own-disk
    type: do
    provokes: [home-page, mount-elsewhere]
    view: objects
    about: pods/web-1
    ask:
      - { id: word, pattern: "[a-z]{5,20}" }
    commands:
      - run: kubectl exec web-1 -- sh -c "echo {{word}} > index.html"
        shown: kubectl exec ___ -- sh -c "echo {{word}} > index.html"
      - { run: kubectl exec web-0 -- curl -sS web-1.web, hasButton: true }
      - { run: kubectl exec web-0 -- curl -sS web-2.web, shown: "" }
    options: [word, forbidden]
    right: forbidden
    checks:
      - { id: written, http: "http://web-1.web", from: statefulset.kubernetes.io/pod-name=web-0, contains: "{{word}}" }
  - id: same-name
    type: do
    provokes: [home-page, mount-elsewhere]
    about: pods/web-1
    guess: guess
    commands:
      - { run: kubectl delete pod web-1, shown: "" }
      - { run: kubectl exec web-0 -- curl -sS web-1.web, hasButton: true }
    objects:
      - { id: disk, object: persistentvolumeclaims/www-web-1 }
    checks:
      - { id: fresh, pods: statefulset.kubernetes.io/pod-name=web-1, ready: 1, replaced: true }
      - { id: asked, logs: statefulset.kubernetes.io/pod-name=web-1, contains: GET, after: fresh }
      - { id: kept, http: "http://web-1.web", from: statefulset.kubernetes.io/pod-name=web-0, contains: "{{word}}", after: asked }
  - id: identity
    type: read
    provokes: [home-page, mount-elsewhere]
    covers: [scaling-placing-uniqueness]
  - id: down
    type: observe
    provokes: [home-page, mount-elsewhere]
    about: statefulsets.apps/web
    commands:
      - { run: kubectl scale statefulset/web --replicas=1, shown: "" }
      - { run: kubectl get pvc, shown: "" }
    options: [one, three]
    right: three
    checks:
      - { id: size, object: statefulsets.apps/web, equals: { spec.replicas: 1, status.replicas: 1 } }
  - id: back
    type: do
    about: persistentvolumeclaims/www-web-1
    commands:
      - { run: kubectl scale statefulset/web --replicas=2, shown: "" }
    checks:
      - { id: found, http: "http://web-1.web", from: statefulset.kubernetes.io/pod-name=web-0, contains: "{{word}}" }
    mistakes:
      - { id: deleted, absent: statefulsets.apps/web }
      - id: claim
        cel: size('{{disk.metadata.uid}}') > 1 && !objects.exists(c, c.metadata.uid == '{{disk.metadata.uid}}')
        of: persistentvolumeclaims
  - id: headless
    type: read
  - id: complete
    type: do
    added: 1
    view: objects
    about: statefulsets.apps/wiki
    files: [files/wiki.yaml]
    solution: [solutions/wiki.yaml]
    commands:
      - { run: kubectl apply -f files/wiki.yaml, shown: "" }
    checks:
      - { id: headless, object: services/members, equals: { spec.clusterIP: None } }
      - { id: named, cel: "object.spec.serviceName == 'members'", of: statefulsets.apps/wiki }
      - { id: ready, pods: statefulset.kubernetes.io/pod-name=wiki-0, ready: 1, after: named }
    mistakes:
      - { id: address, cel: "object.spec.clusterIP != 'None'", of: services/members }
      - { id: service, cel: "object.spec.?serviceName.orValue('') != 'members'", of: statefulsets.apps/wiki }
  - id: write
    type: do
    added: 1
    view: objects
    about: statefulsets.apps/db
    files: [files/db.yaml]
    solution: [solutions/db.yaml]
    examples: [files/web.yaml]
    commands:
      - { run: kubectl apply -f files/db.yaml, shown: "" }
    checks:
      - { id: headless, cel: "object.spec.clusterIP == 'None' && object.spec.ports.exists(p, p.port == 6379)", of: services/db }
      - { id: ready, podsOf: statefulsets.apps/db, ready: 2, updated: true }
      # A PVC outlives its StatefulSet, so it need not be what the template says.
      - id: claims
        after: ready
        cel: >-
          ['db-0', 'db-1'].all(name, objects.exists(p, p.metadata.name == name && p.spec.containers.exists(c, c.volumeMounts.exists(m,
          m.mountPath in ['/data', '/data/'] && others.exists(v, v.metadata.name == m.name + '-' + name
          && quantity(v.status.capacity.storage).compareTo(quantity('1Gi')) == 0)))))
        of: pods
        with: persistentvolumeclaims
      - { id: reached, after: ready, exec: redis-cli -h db-1.db ping, from: statefulset.kubernetes.io/pod-name=db-0, contains: PONG }
    keeps:
      - { id: service, after: ready, cel: "object.spec.serviceName == 'db'", of: statefulsets.apps/db }
      - id: image
        cel: objects.all(s, s.metadata.name != 'db' || s.spec.template.spec.containers.exists(c, c.image.contains('redis:7')))
        of: statefulsets.apps
      - id: writable
        after: claims
        cel: >-
          object.spec.volumeClaimTemplates.all(t, others.all(v,
          !(v.metadata.name in [t.metadata.name + '-db-0', t.metadata.name + '-db-1']) || v.spec.accessModes != ['ReadOnlyMany']))
        of: statefulsets.apps/db
        with: persistentvolumeclaims
    mistakes:
      - { id: address, cel: "object.spec.clusterIP != 'None'", of: services/db }
      - { id: port, cel: "!object.spec.?ports.orValue([]).exists(p, p.port == 6379)", of: services/db }
      - id: selector
        cel: "!has(object.spec.selector) || object.spec.selector.exists(key, others[0].spec.template.metadata.labels[?key].orValue('') != object.spec.selector[key])"
        of: services/db
        with: statefulsets.apps/db
      - { id: probe, cel: "object.spec.template.spec.containers.exists(c, c.readinessProbe.tcpSocket.port == 80)", of: statefulsets.apps/db }
      - id: size
        cel: "!object.spec.?volumeClaimTemplates.orValue([]).exists(t, quantity(t.spec.resources.requests.storage).compareTo(quantity('1Gi')) == 0)"
        of: statefulsets.apps/db
      - id: earlier
        cel: >-
          object.spec.volumeClaimTemplates.exists(t, others.exists(v, v.metadata.name in [t.metadata.name + '-db-0', t.metadata.name + '-db-1']
          && quantity(v.spec.resources.requests.storage).compareTo(quantity(t.spec.resources.requests.storage)) != 0))
        of: statefulsets.apps/db
        with: persistentvolumeclaims
      - id: mount
        cel: >-
          !object.spec.volumeClaimTemplates.exists(t, object.spec.template.spec.containers.exists(c,
          c.?volumeMounts.orValue([]).exists(m, m.name == t.metadata.name && m.mountPath in ['/data', '/data/'])))
        of: statefulsets.apps/db
  - id: recap
    type: recap
    questions:
      - { id: gives, options: [copies, identity, speed], right: identity }
      - { id: scenario, options: [claims, image, service], right: claims }
