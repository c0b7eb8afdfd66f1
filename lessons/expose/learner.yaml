create:
  wrong:
    - { do: ["kubectl create service clusterip kubia-http --tcp=80:8080"], meets: selector, undo: [kubectl delete service kubia-http] }
by-name:
  wrong:
    - { do: ["kubectl exec client -- curl -sS http://kubia-http:80 -m 1"], meets: asked }
    - { do: ["kubectl exec client -- curl -sS http://10.244.0.4:8080 -m 1"], meets: asked }
balance:
  sees: [" You've hit kubia-"]
replace:
  wrong:
    - { do: [kubectl expose deployment kubia --name web], meets: port, undo: [kubectl delete service web] }
    - { do: [kubectl expose deployment kubia --name web --port=80], meets: target, undo: [kubectl delete service web] }
    - do:
        - kubectl expose deployment kubia --name web --port=80 --target-port=8080
        - kubectl delete pod {{pod}}
      meets: replaced
    - { do: [kubectl delete pod -l app=kubia], meets: answers, undo: [kubectl delete service web] }
    - do:
        - kubectl expose deployment kubia --name web --port=80 --target-port=8080
        - kubectl exec client -- curl -sS http://kubia-http:8080
      meets: named
      undo: [kubectl delete service web]
    - do:
        - kubectl delete pod client --now
      meets: client
      undo:
        - kubectl run client --image=curlimages/curl --command -- sleep infinity
  also:
    - do:
        - kubectl create service clusterip web --tcp=80:8080
        - kubectl set selector service web app=kubia
        - kubectl rollout restart deployment/kubia
        - kubectl rollout status deployment/kubia
        - { passed: replaced }
        - kubectl exec client -- curl -sS http://web
      undo: [kubectl delete service web]
  instead:
    - kubectl expose deployment kubia --name web --port=80 --target-port=8080
    - kubectl delete pod -l app=kubia
    - { passed: replaced }
    - kubectl exec client -- curl -sS http://web
