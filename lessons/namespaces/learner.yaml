rooms:
  wrong:
    - { do: [kubectl create namespace team-a], meets: b, undo: [kubectl delete namespace team-a] }
same-name:
  wrong:
    - { do: [kubectl apply -f files/web.yaml -n team-a], meets: b }
own:
  wrong:
    - { do: ["kubectl exec client -n team-b -- curl -sS http://web.team-a"], meets: moved }
across:
  wrong:
    - { do: ["kubectl exec client -n team-b -- curl -sS http://web"], meets: moved }
    - { do: ["kubectl exec client -n team-a -- curl -sS http://web"], meets: own }
