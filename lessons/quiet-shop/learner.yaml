shop:
  wrong:
    - { do: [kubectl rollout restart deployment/shop], meets: restarted }
    - do:
        - kubectl delete service shop
        - kubectl expose deployment shop --port=80
      meets: ports
      undo:
        - kubectl delete service shop
        - kubectl expose deployment shop --port=80 --target-port=8080 --selector=app=shopp
    # Last, because the shop answers here, and that result holds until the next poll.
    - { do: [kubectl label pod -l app=shop app=shopp --overwrite], meets: relabelled, undo: [kubectl delete pod -l app=shopp] }
  also:
    - - kubectl delete service shop
      - kubectl expose deployment shop --port=80
      - kubectl delete service shop
      - kubectl expose deployment shop --port=80 --target-port=8080
