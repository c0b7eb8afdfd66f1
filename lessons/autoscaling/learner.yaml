hpa:
  values: { most: "7" }
  more: [{ speed: 20 }]
  sees: [<unknown>/50%]
unknown:
  more: [{ speed: 20 }]
  sees: [missing request for cpu]
load:
  more: [{ speed: 20 }]
nodes:
  more: [{ speed: 20 }]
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
