"off":
  wrong:
    - { do: [kubectl cordon node-9], meets: closed, undo: [kubectl uncordon node-9] }
  sees: [Kubelet stopped posting node status.]
  more:
    - { speed: 20 }
    - { run: kubectl describe node node-9, until: Kubelet stopped posting node status }
lonely:
  instead:
    - kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
    - kubectl delete faults --all
    - kubectl wait --for=delete pod/lonely
    - kubectl get pods
again:
  values: { copies: "4" }
  wrong:
    - { do: [drydock ssh node-9 systemctl status kubelet], meets: started }
  sees: [Running, web-]
  instead:
    - kubectl scale deployment/web --replicas={{copies}}
    - { passed: ready }
    - drydock ssh node-9 systemctl stop kubelet
    - drydock ssh node-9 crictl ps
    - drydock ssh node-9 systemctl start kubelet
drain:
  wrong:
    - { do: [kubectl cordon node-9], meets: empty }
reserve:
  wrong:
    - do:
        - kubectl taint node node-9 team=ml:NoSchedule --overwrite
        - kubectl uncordon node-9
        - kubectl apply -f files/train.yaml
        - { run: kubectl describe pod -l app=train, until: untolerated taint }
      meets: tolerates
  also:
    - do:
        - kubectl taint node node-9 team=ml:NoSchedule --overwrite
        - kubectl uncordon node-9
        - { file: files/train.yaml, from: solutions/train.yaml, replace: "value: ml", with: "operator: Exists" }
        - kubectl apply -f files/train.yaml
      undo: [kubectl delete deployment train, "kubectl taint node node-9 team=ml:NoSchedule-", { file: files/train.yaml, from: files/train.yaml }]
  instead:
    - kubectl taint node node-9 team=ml:NoSchedule --overwrite
    - kubectl uncordon node-9
    - { file: files/train.yaml, from: solutions/train.yaml }
    - kubectl apply -f files/train.yaml
