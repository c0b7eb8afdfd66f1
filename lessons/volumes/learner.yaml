lost:
  values: { word: anchor }
  wrong:
    - { do: [kubectl logs deployment/notes], meets: written }
  instead:
    - kubectl exec deployment/notes -- sh -c "echo {{word}} > /data/note"
    - kubectl delete pod -l app=notes
    - { run: kubectl logs deployment/notes, until: "found:" }
claim:
  sees: [Pending]
  more:
    - { run: kubectl describe pvc data, until: waiting for first consumer }
  also:
    - do:
        - kubectl apply -f files/claim.yaml
        - kubectl get events
      undo:
        - kubectl delete pvc data
survive:
  wrong:
    # Writes the word before the pod has the claim.
    - do:
        - kubectl exec deployment/notes -- sh -c "echo anchor > /data/note"
        - kubectl apply -f files/notes.yaml
        - kubectl rollout status deployment/notes
      meets: kept
  instead:
    - kubectl apply -f files/notes.yaml
    - kubectl rollout status deployment/notes
    - kubectl exec deployment/notes -- sh -c "echo {{word}} > /data/note"
    - kubectl delete pod -l app=notes
    - { run: kubectl logs deployment/notes, until: "found: {{word}}" }
grow:
  wrong:
    - { do: [kubectl apply -f files/claim.yaml], meets: larger }
  also:
    # A claim can't shrink, so too much has to count.
    - do:
        - { file: files/claim.yaml, replace: "storage: 1Gi", with: "storage: 3Gi" }
        - kubectl apply -f files/claim.yaml
      undo:
        - kubectl delete -f files/notes.yaml -f files/claim.yaml
        - { file: files/claim.yaml, from: files/claim.yaml }
        - kubectl apply -f files/claim.yaml -f files/notes.yaml
        - kubectl rollout status deployment/notes
  first:
    - { file: files/claim.yaml, replace: "storage: 1Gi", with: "storage: 2Gi" }
reclaim:
  wrong:
    - do: [{ run: kubectl delete pvc data, keepsRunning: true }]
      meets: held
      solve:
        - kubectl delete deployment notes
        - { run: kubectl get pv, until: No resources found }
  instead:
    - kubectl get pv
    - kubectl delete deployment notes
    - kubectl delete pvc data
    - { run: kubectl get pv, until: No resources found }
  sees: [RECLAIM POLICY]
write:
  also:
    - do:
        - file: files/gallery.yaml
          text: |
            apiVersion: v1
            kind: Pod
            metadata: { name: gallery, labels: { tier: front } }
            spec:
              volumes:
                - { name: scratch, emptyDir: {} }
                - { name: disk, persistentVolumeClaim: { claimName: photos } }
              containers:
                - name: server
                  image: docker.io/library/nginx:1.27
                  volumeMounts: [{ name: scratch, mountPath: /scratch }, { name: disk, mountPath: /photos/ }]
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: { name: photos }
            spec: { storageClassName: standard, accessModes: [ReadWriteOnce], resources: { requests: { storage: 3072Mi } } }
        - kubectl apply -f files/gallery.yaml
      undo: [kubectl delete -f files/gallery.yaml]
  wrong:
    - do:
        - { file: files/gallery.yaml, from: solutions/gallery.yaml, replace: "3Gi", with: "3G" }
        - kubectl apply -f files/gallery.yaml
      meets: size
      undo: [kubectl delete -f files/gallery.yaml]
    - do:
        - { file: files/gallery.yaml, from: solutions/gallery.yaml, replace: "claimName: photos", with: "claimName: data" }
        - kubectl apply -f files/gallery.yaml
      meets: volume
      undo: [kubectl delete pod gallery]
    - do:
        - { file: files/gallery.yaml, from: solutions/gallery.yaml, replace: "/photos", with: "/data" }
        - kubectl apply -f files/gallery.yaml
      meets: path
      undo: [kubectl delete pod gallery]
  first:
    - { file: files/gallery.yaml, from: solutions/gallery.yaml }
by-hand:
  wrong:
    - do:
        - { file: files/archive.yaml, from: solutions/archive.yaml, replace: "manual\n  access", with: "standard\n  access" }
        - kubectl apply -f files/archive.yaml
      meets: class
      undo: [kubectl delete pvc archive]
    - do:
        - { file: files/archive.yaml, from: solutions/archive.yaml, replace: 2Gi, with: 20Gi }
        - kubectl apply -f files/archive.yaml
      meets: large
      undo: [kubectl delete pvc archive]
  first:
    - { file: files/archive.yaml, from: solutions/archive.yaml }
  more: [{ run: kubectl get pvc, until: 5Gi }]
