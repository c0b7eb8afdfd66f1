lost:
  values: { word: anchor }
  wrong:
    - { do: [kubectl logs deployment/notes], meets: written }
  instead:
    - kubectl exec deployment/notes -- sh -c "echo anchor > /data/note"
    - kubectl delete pod -l app=notes
    - { run: kubectl logs deployment/notes, until: "found:" }
claim:
  sees: [Pending]
  more:
    - { run: kubectl describe pvc data, until: waiting for first consumer }
survive:
  wrong:
    # Writes the word before the pod has the claim.
    - do:
        - kubectl exec deployment/notes -- sh -c "echo anchor > /data/note"
        - kubectl apply -f files/notes.yaml
        - kubectl rollout status deployment/notes
      meets: kept
  instead:
    - kubectl exec deployment/notes -- sh -c "echo anchor > /data/note"
    - kubectl delete pod -l app=notes
    - { run: kubectl logs deployment/notes, until: "found: anchor" }
grow:
  wrong:
    - { do: [kubectl apply -f files/claim.yaml], meets: larger }
  first:
    - { file: files/claim.yaml, replace: "storage: 1Gi", with: "storage: 2Gi" }
reclaim:
  sees: [RECLAIM POLICY]
  wrong:
    - { do: [{ run: kubectl delete pvc data, keepsRunning: true }], meets: held }
  instead:
    - kubectl get pv
    - kubectl delete deployment notes
    - { run: kubectl get pv, until: No resources found }
