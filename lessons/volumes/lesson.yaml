id: volumes
minutes: 12
namespace: volumes
start: [start/notes.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    options: [there, gone]
    right: gone
  - id: lost
    type: observe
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
  - id: claim
    type: observe
    view: objects
    about: persistentvolumeclaims/data
    files: [files/claim.yaml]
    commands:
      - { run: kubectl apply -f files/claim.yaml, shown: "" }
      - kubectl get pvc
      - { run: kubectl describe pvc data, shown: "" }
    options: [full, consumer, wrong]
    right: consumer
    checks:
      - { id: made, object: persistentvolumeclaims/data }
      - { id: read, request: { command: kubectl describe, resource: persistentvolumeclaims } }
    covers: [volumes-claim]
  - id: survive
    type: do
    about: claim
    files: [files/notes.yaml]
    commands:
      - { run: kubectl apply -f files/notes.yaml, shown: "" }
      - { run: kubectl rollout status deployment/notes, shown: kubectl rollout ___ deployment/notes }
      - "kubectl exec deployment/notes -- sh -c \"echo {{word}} > /data/note\""
      - { run: kubectl delete pod -l app=notes, hasButton: true }
      - { run: kubectl logs deployment/notes, shown: "" }
    objects:
      - { id: claim, object: persistentvolumeclaims/data }
    checks:
      - { id: bound, object: persistentvolumeclaims/data, equals: { status.phase: Bound } }
      - { id: kept, logs: app=notes, contains: "found: {{word}}", after: bound }
    covers: [used-pods, storage-set-up, kubelet-mounts-storage]
  - id: grow
    type: do
    about: claim
    files: [files/claim.yaml]
    commands:
      - { run: kubectl apply -f files/claim.yaml, shown: "" }
      - { run: kubectl get pvc, shown: "" }
    checks:
      - { id: larger, object: persistentvolumeclaims/data, equals: { status.capacity.storage: 2Gi } }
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
  - id: recap
    type: recap
    questions:
      - { id: which, options: [claim, volume, class], right: claim }
