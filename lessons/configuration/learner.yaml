env:
  wrong:
    - { do: [kubectl create configmap other --from-literal=colour=blue], meets: map }
  values: { colour: blue }
change:
  values: { other: red }
  instead:
    - { run: kubectl edit configmap settings, replace: "colour: blue", with: "colour: red" }
    - kubectl logs deployment/shop --tail=3
restart:
  wrong:
    - { do: [kubectl rollout status deployment/shop], meets: replaced }
secret:
  values: { key: abc123 }
  sees: [abc123]
missing:
  more:
    - { passed: failed }
    - { file: files/report.yaml, replace: "key: color", with: "key: colour" }
    - kubectl apply -f files/report.yaml
