blind:
  wrong:
    - { do: [kubectl get pods], meets: asked }
  sees: ["I'm not well. Please restart me!"]
back:
  wrong:
    - { do: [kubectl exec client -- touch /tmp/ready], meets: endpoints }
deaf:
  instead:
    - kubectl apply -f files/deaf.yaml
    - kubectl wait --for=condition=Ready pod/deaf
    - kubectl exec deaf -- kill 1
    - { run: kubectl get pod deaf, until: "Running   0" }
    - { speed: 10 }
    - kubectl delete pod deaf
