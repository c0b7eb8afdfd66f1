# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  claim: data
  claim.spec.volumeName: pvc-81c133e7-2207-435b-b763-eb174acb7efc
  word: anchor
steps:
  lost:
    - run: kubectl exec deployment/notes -- sh -c "echo {{word}} > /data/note"
    - run: kubectl delete pod -l app=notes
      output: |
        | pod "notes-7c9bb99f8d-qjcfp" deleted from volumes namespace
    - run: kubectl logs deployment/notes
      output: |
        | found:
  claim:
    - run: kubectl apply -f files/claim.yaml
      output: |
        | persistentvolumeclaim/data created
    - run: kubectl get pvc
      rule: "069678"
      output: |
        | NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   …
        > data   Pending                                      standard       …
    - run: kubectl describe pvc data
      rule: 1bf54b
      output: |
        | Name:          data
        | Namespace:     volumes
        | StorageClass:  standard
        | Status:        Pending
        ~
        | Events:
        |   Type    Reason                Age   From                         Message
        |   ----    ------                ----  ----                         -------
        >   Normal  WaitForFirstConsumer  6s    persistentvolume-controller  waiting for first consumer to be created before binding
  survive:
    - run: kubectl apply -f files/notes.yaml
      output: |
        | deployment.apps/notes configured
    - run: kubectl rollout status deployment/notes
      rule: 2e55f4
      output: |
        > deployment "notes" successfully rolled out
    - run: kubectl exec deployment/notes -- sh -c "echo {{word}} > /data/note"
    - run: kubectl delete pod -l app=notes
      output: |
        | pod "notes-7b8c57f866-6cpfv" deleted from volumes namespace
    - run: kubectl logs deployment/notes
      output: |
        | found: anchor
  grow:
    - run: kubectl apply -f files/claim.yaml
      output: |
        | persistentvolumeclaim/data configured
    - run: kubectl get pvc
      rule: "553006"
      output: |
        | NAME   STATUS   VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   …
        > data   Bound    pvc-81c133e7-2207-435b-b763-eb174acb7efc   2Gi        RWO            standard       …
  reclaim:
    - run: kubectl get pv
      rule: 3a0baa
      output: |
        | NAME                                       CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS   CLAIM          …
        > pvc-81c133e7-2207-435b-b763-eb174acb7efc   2Gi        RWO            Delete           Bound    volumes/data   …
    - run: kubectl delete deployment notes
      output: |
        | deployment.apps "notes" deleted from volumes namespace
    - run: kubectl delete pvc data
      output: |
        | persistentvolumeclaim "data" deleted from volumes namespace
    - run: kubectl get pv
      output: |
        | No resources found
  write:
    - run: kubectl apply -f files/gallery.yaml
      output: |
        | persistentvolumeclaim/photos created
        | pod/gallery created
  by-hand:
    - run: kubectl apply -f files/archive.yaml
      output: |
        | persistentvolume/old-archive created
        | persistentvolumeclaim/archive created
    - run: kubectl get pvc
      rule: 5c5ae0
      output: |
        | NAME      STATUS   VOLUME                                     CAPACITY   ACCESS MODES   STORAGECLASS   …
        > archive   Bound    old-archive                                5Gi        RWO            manual         …
        | photos    Bound    pvc-b4a36231-b8b3-4564-97df-a183c9863950   3Gi        RWO            standard       …
