# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  code: "503"
  sick: shop-77974dc54d-9m7sf
steps:
  top:
    - run: kubectl top pods
      rule: 2d065b
      output: |
        | NAME                          CPU(cores)   MEMORY(bytes)
        | customers-689f9cb57-ps4jj     3m           4Mi
        | prometheus-69cb7f6c77-lqrhz   1m           1Mi
        > shop-77974dc54d-25b8t         43m          1Mi
        > shop-77974dc54d-9m7sf         6m           1Mi
        > shop-77974dc54d-gt52m         80m          1Mi
    - run: kubectl exec deployment/customers -- wget -q -O- http://shop.signals.svc.cluster.local/break
      output: |
        | Something has happened to one pod.
    - run: kubectl top nodes
      output: |
        | NAME     CPU(cores)   CPU(%)   MEMORY(bytes)   MEMORY(%)
        | node-1   118m         2%       260Mi           3%
        | node-2   100m         2%       259Mi           3%
        | node-3   60m          1%       262Mi           3%
  alert:
    - run: kubectl apply -f files/alert.yaml
      output: |
        | configmap/prometheus-rules created
  mend:
    - run: kubectl delete pod {{sick}}
      output: |
        | pod "shop-77974dc54d-9m7sf" deleted from signals namespace
