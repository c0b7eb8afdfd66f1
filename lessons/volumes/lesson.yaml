id: volumes
namespace: volumes
start: [start/notes.yaml]
resources: [persistentvolumes/old-archive]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [there, gone]
    right: gone
  - id: lost
    type: observe
    about: deployments.apps/notes
    guess: guess
    ask:
      - { id: word, pattern: "[a-z]{3,12}" }
    commands:
      - "kubectl exec deployment/notes -- sh -c \"echo {{word}} > /data/note\""
      - { run: kubectl delete pod -l app=notes, shown: "" }
      - { run: kubectl logs deployment/notes, shown: "" }
    options: [there, gone]
    right: gone
    checks:
      - { id: written, request: { command: kubectl exec } }
      - { id: fresh, pods: app=notes, ready: 1, replaced: true, after: written }
      - { id: empty, exec: test -e /data/note || echo gone, from: app=notes, contains: gone, after: fresh }
  - id: claim-and-volume
    type: read
    covers: [volumes-claim]
  - id: claim
    type: observe
    view: objects
    about: persistentvolumeclaims/data
    rows: 16
    files: [files/claim.yaml]
    commands:
      - { run: kubectl apply -f files/claim.yaml, shown: "" }
      - kubectl get pvc
      - { run: kubectl describe pvc data, shown: "" }
    options: [full, consumer, wrong]
    right: consumer
    checks:
      - { id: made, object: persistentvolumeclaims/data }
      - { id: read, request: { command: kubectl describe, resource: persistentvolumeclaims, namespace: volumes, orEvents: true } }
    covers: [volumes-claim]
  - id: survive
    type: do
    about: claim
    files: [files/notes.yaml]
    commands:
      - { run: kubectl apply -f files/notes.yaml, shown: "" }
      - kubectl rollout status deployment/notes
      - "kubectl exec deployment/notes -- sh -c \"echo {{word}} > /data/note\""
      - { run: kubectl delete pod -l app=notes, hasButton: true }
      - { run: kubectl logs deployment/notes, shown: "" }
    objects:
      - { id: claim, object: persistentvolumeclaims/data }
    checks:
      - { id: bound, object: persistentvolumeclaims/data, equals: { status.phase: Bound } }
      - { id: kept, logs: app=notes, contains: "found: {{word}}", inNewPod: true, after: bound }
    covers: [used-pods, storage-set-up, kubelet-mounts-storage]
  - id: access-modes
    type: read
  - id: grow
    type: do
    optional: true
    about: claim
    files: [files/claim.yaml]
    commands:
      - { run: kubectl apply -f files/claim.yaml, shown: "" }
      - { run: kubectl get pvc, shown: "" }
    checks:
      - { id: larger, cel: "quantity(object.status.capacity.storage).compareTo(quantity('2Gi')) >= 0", of: persistentvolumeclaims/data }
    covers: [volumes-claim]
  - id: reclaim
    type: observe
    about: claim
    commands:
      - kubectl get pv
      - { run: kubectl delete deployment notes, shown: "" }
      - { run: kubectl delete pvc data, shown: "" }
      - { run: kubectl get pv, shown: "" }
    options: [stays, deleted]
    right: deleted
    checks:
      - { id: gone, absent: persistentvolumeclaims/data }
    mistakes:
      - { id: held, object: persistentvolumeclaims/data, has: [metadata.deletionTimestamp] }
    covers: [volumes-made-removed]
  - id: write
    type: do
    optional: true
    added: 1
    view: objects
    about: persistentvolumeclaims/photos
    files: [files/gallery.yaml]
    solution: [solutions/gallery.yaml]
    examples: [claim, survive]
    commands:
      - { run: kubectl apply -f files/gallery.yaml, shown: "" }
    checks:
      - id: claim
        cel: quantity(object.spec.resources.requests.storage).compareTo(quantity('3Gi')) == 0 && 'ReadWriteOnce' in object.spec.accessModes
        of: persistentvolumeclaims/photos
      - { id: pod, cel: "object.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))", of: pods/gallery }
      - id: mounted
        after: pod
        cel: >-
          object.spec.volumes.exists(v, v.persistentVolumeClaim.claimName == 'photos' && !v.persistentVolumeClaim.?readOnly.orValue(false)
          && object.spec.containers.exists(c, c.volumeMounts.exists(m, m.name == v.name && m.mountPath in ['/photos', '/photos/'] && !m.?readOnly.orValue(false))))
        of: pods/gallery
      - { id: ready, condition: Ready, of: pods/gallery, after: mounted }
    mistakes:
      - { id: size, cel: "quantity(object.spec.resources.requests.storage).compareTo(quantity('3Gi')) != 0", of: persistentvolumeclaims/photos }
      - { id: mode, cel: "!('ReadWriteOnce' in object.spec.accessModes)", of: persistentvolumeclaims/photos }
      - { id: class, cel: "object.spec.storageClassName != 'standard' && object.status.phase == 'Pending'", of: persistentvolumeclaims/photos }
      - { id: image, cel: "!object.spec.containers.exists(c, c.image.endsWith('nginx:1.27'))", of: pods/gallery }
      - { id: volume, cel: "!object.spec.volumes.exists(v, v.?persistentVolumeClaim.claimName.orValue('') == 'photos')", of: pods/gallery }
      - id: path
        cel: >-
          object.spec.volumes.exists(v, v.persistentVolumeClaim.claimName == 'photos' && !object.spec.containers.exists(c,
          c.volumeMounts.exists(m, m.name == v.name && m.mountPath in ['/photos', '/photos/'] && !m.?readOnly.orValue(false))))
        of: pods/gallery
      - { id: kind, object: deployments.apps/gallery }
  - id: classes
    type: read
    optional: true
    added: 2
  - id: by-hand
    type: do
    optional: true
    added: 2
    view: objects
    about: persistentvolumeclaims/archive
    files: [files/archive.yaml]
    solution: [solutions/archive.yaml]
    commands:
      - { run: kubectl apply -f files/archive.yaml, shown: "" }
      - { run: kubectl get pvc, shown: "" }
    checks:
      - { id: bound, object: persistentvolumeclaims/archive, equals: { status.phase: Bound, spec.volumeName: old-archive } }
    keeps:
      - id: size
        after: bound
        cel: quantity(object.spec.resources.requests.storage).compareTo(quantity('2Gi')) == 0
        of: persistentvolumeclaims/archive
    mistakes:
      - id: class
        cel: object.spec.storageClassName != others[0].spec.storageClassName
        of: persistentvolumeclaims/archive
        with: persistentvolumes/old-archive
      - id: large
        cel: quantity(object.spec.resources.requests.storage).compareTo(quantity(others[0].spec.capacity.storage)) > 0
        of: persistentvolumeclaims/archive
        with: persistentvolumes/old-archive
  - id: recap
    type: recap
    questions:
      - { id: which, options: [claim, volume, class], right: claim }
      - { id: scenario, options: [many, once, host], right: many }
