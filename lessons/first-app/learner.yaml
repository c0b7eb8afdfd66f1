run:
  wrong:
    - { do: [kubectl run kubia --image=nginx], meets: pod, undo: [kubectl delete pod kubia] }
inside:
  wrong:
    - { do: [kubectl exec kubia -- hostname], meets: asked }
  sees: ["You've hit kubia"]
port-forward:
  wrong:
    - { do: [kubectl exec kubia -- curl -sS localhost:8080], meets: tunnel }
old-command:
  sees: ["unknown flag: --generator"]
typo:
  wrong:
    - { do: [kubectl run typo --image=ngnix], meets: runs, undo: [kubectl delete pod typo] }
    - do:
        - kubectl run typo --image=nginx
        - { passed: runs }
        - kubectl exec typo -- curl -sS localhost
      meets: tunnel
      undo: [kubectl delete pod typo]
  instead:
    - kubectl run typo --image=ngnix
    - { run: kubectl describe pod typo, until: Failed to pull image }
    - kubectl set image pod/typo typo=nginx
    - { passed: runs }
    - { run: "kubectl port-forward pod/typo {{page}}:80", keepsRunning: true }
    - { passed: tunnel }
    - { run: "curl http://localhost:{{page}}", until: Welcome to nginx }
