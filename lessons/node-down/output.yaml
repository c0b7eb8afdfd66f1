off:
  - { of: describe, run: 2, show: ["Name:", "Conditions: .. ----", " Ready "], mark: Kubelet stopped posting }
again:
  - { of: crictl ps, mark: Running web }
drain:
  - { of: drain, mark: evicted, ignore: cordoned }
reserve:
  - { of: uncordon, varies: all }
