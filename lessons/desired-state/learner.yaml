too-many:
  wrong:
    - { do: [kubectl run other --image=luksa/kubia], meets: unlabelled }
  sees: ["Deleted pod: extra"]
too-few:
  wrong:
    - { do: [kubectl delete pod other], meets: created }
new-wish:
  wrong:
    - { do: ["kubectl delete pod {{fresh}}"], meets: wanted }
    - { do: [kubectl scale rs/kubia --replicas=4], meets: wanted }
  values: { copies: "2" }
