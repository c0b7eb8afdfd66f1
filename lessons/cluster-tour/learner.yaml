control-plane:
  wrong:
    - { do: [kubectl get pods], meets: looked }
  sees: [kubelet, containerd]
stop-one:
  values: { copies: "3" }
  wrong:
    - { do: [kubectl scale deployment/kubia --replicas=3], meets: early, undo: [kubectl scale deployment/kubia --replicas=2] }
    # On the way back, the Deployment's status lags behind its pods.
    - do:
        - kubectl scale deployment/kubia --replicas=3
        - kubectl rollout status deployment/kubia
        - kubectl apply -f files/stop-scheduler.yaml
        - { passed: stopped }
        - kubectl exec client -- curl -sS http://kubia
        - { passed: asked }
        - kubectl scale deployment/kubia --replicas=2
      meets: more
  sees: ["You've hit kubia-"]
  instead:
    - kubectl apply -f files/stop-scheduler.yaml
    - { passed: stopped }
    - kubectl scale deployment/kubia --replicas={{copies}}
    - kubectl exec client -- curl -sS http://kubia
who-talks:
  sees: ["system:kube-scheduler", pods/binding]
