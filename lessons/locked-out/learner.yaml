intern:
  wrong:
    - do: [kubectl create rolebinding all --clusterrole=admin --user=intern]
      meets: secrets
      undo: [kubectl delete rolebinding all]
    - do: [kubectl create clusterrolebinding all --clusterrole=view --user=intern]
      meets: elsewhere
      undo: [kubectl delete clusterrolebinding all]
    - do: ["kubectl create rolebinding all --role=reader --group=system:authenticated"]
      meets: others
      undo: [kubectl delete rolebinding all]
    - do:
        - kubectl create rolebinding views --clusterrole=view --user=intern
      meets: more
      undo:
        - kubectl delete rolebinding views
  also:
    - [{ run: kubectl edit rolebinding reader, replace: Intern, with: intern }]
