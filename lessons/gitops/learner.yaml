connect:
  wrong:
    # Nothing is committed yet.
    - do:
        - kubectl apply -f application.yaml
        - { run: kubectl describe application board, until: git commit }
      meets: read
  more:
    - { run: kubectl get applications, until: OutOfSync }
    # This is what the button Sync does.
    - 'kubectl patch application board --type merge -p "operation: {sync: {}}"'
  sees: [OutOfSync]
pipeline:
  values: { word: lunch }
  first: [{ file: files/index.html, replace: NOTHING, with: "{{word}}" }]
  sees: [Release]
  wrong:
    - do:
        - drydock workflow run
      meets: pushed
sync:
  wrong:
    - { do: [kubectl apply -f application.yaml], meets: automated }
  first: [{ file: files/application.yaml, replace: "enabled: false", with: "enabled: true" }]
  sees: ["Today: {{word}}"]
drift:
  wrong:
    # Git says nothing about this label, so it is no drift.
    - { do: [kubectl label deployment board seen=yes], meets: healed }
  more: [{ speed: 5 }]
revert:
  wrong:
    - { do: [kubectl rollout undo deployment board], meets: committed }
  sees: ['Revert "Release']
