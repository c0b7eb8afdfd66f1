create:
  sees: [less than or equal to 3]
  instead:
    - kubectl explain website.spec
    - kubectl apply -f files/shop.yaml
    - { file: files/shop.yaml, replace: "replicas: 9", with: "replicas: 2" }
    - kubectl apply -f files/shop.yaml
    - kubectl get pods
install:
  sees: [Welcome]
reconcile:
  also:
    - do: [kubectl scale website shop --replicas=3]
      undo: [kubectl scale website shop --replicas=2, { run: kubectl get deployment shop, until: 2/2 }]
  more:
    - { run: kubectl get deployment shop, until: 2/2 }
    - { file: files/shop.yaml, replace: "replicas: 2", with: "replicas: 3" }
    - kubectl apply -f files/shop.yaml
versions:
  sees: [no matches for kind]
  more:
    - { file: files/old.yaml, replace: v1beta1, with: v1 }
    - kubectl apply -f files/old.yaml
write:
  wrong:
    - do:
        - { file: files/backup-crd.yaml, from: solutions/backup-crd.yaml, replace: "Namespaced", with: "Cluster" }
        - kubectl apply -f files/backup-crd.yaml
      meets: fixed
      undo: [kubectl delete crd backups.learn.example.com]
    - do:
        - { file: files/backup-crd.yaml, from: solutions/backup-crd.yaml, replace: "days:", with: "day:" }
        - kubectl apply -f files/backup-crd.yaml
      meets: accepts
      undo: [kubectl delete crd backups.learn.example.com]
    - do:
        - { file: files/backup-crd.yaml, from: solutions/backup-crd.yaml, replace: "integer", with: "number" }
        - kubectl apply -f files/backup-crd.yaml
      meets: refuses
      undo: [kubectl delete crd backups.learn.example.com]
    - do:
        - { file: files/backup-crd.yaml, from: solutions/backup-crd.yaml, replace: "maximum: 30", with: "minimum: 1" }
        - kubectl apply -f files/backup-crd.yaml
      meets: refuses
      undo: [kubectl delete crd backups.learn.example.com]
  also:
    - do:
        - { file: files/backup-crd.yaml, from: solutions/backup-crd.yaml, replace: "plural: backups", with: "plural: backups\n    shortNames: [bk]" }
        - kubectl apply -f files/backup-crd.yaml
      undo: [kubectl delete crd backups.learn.example.com]
  first:
    - { file: files/backup-crd.yaml, from: solutions/backup-crd.yaml }
