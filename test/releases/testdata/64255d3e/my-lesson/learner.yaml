# Optional: what the scripted learner does besides the commands of a step.
scale:
  wrong:
    - { do: [kubectl run extra --image=nginx], meets: by-hand, undo: [kubectl delete pod extra] }
