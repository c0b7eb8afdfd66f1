hpa:
  values: { most: "7" }
  more: [{ speed: 20 }]
  sees: [<unknown>/50%]
unknown:
  more: [{ speed: 20 }]
  sees: [missing request for cpu]
load:
  # At a higher speed, a busy computer can't send enough requests in a minute of the cluster.
  more: [{ speed: 6 }]
nodes:
  wrong:
    # Takes the fix that the graph offers for a pod without room.
    - do: [kubectl set resources deployment shop --requests=memory=512Mi]
      meets: large
      undo: [kubectl set resources deployment shop --requests=memory=3Gi]
  more:
    - { speed: 6 }
    - { run: kubectl get events --field-selector reason=TriggeredScaleUp, until: pod/shop- }
calm:
  wrong:
    - do: [kubectl delete hpa shop]
      meets: kept
      undo: [kubectl autoscale deployment shop --cpu-percent=50 --min=1 --max=7]
  instead:
    - kubectl delete pod load
    - kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
    - { passed: removed }
    - kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
