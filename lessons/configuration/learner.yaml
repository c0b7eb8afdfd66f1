env:
  wrong:
    - { do: [kubectl create configmap other --from-literal=color=blue], meets: map }
    - do: [kubectl create configmap settings --from-literal=colour=blue, kubectl apply -f files/shop-app.yaml]
      meets: spelling
      undo: [kubectl delete configmap settings]
  values: { colour: blue }
change:
  values: { other: red }
  wrong:
    - { do: [kubectl rollout restart deployment/shop, kubectl rollout status deployment/shop], meets: replaced }
  instead:
    - { run: kubectl edit configmap settings, replace: "color: {{colour}}", with: "color: {{other}}" }
    - kubectl logs deployment/shop --tail=3
restart:
  wrong:
    - { do: [kubectl rollout status deployment/shop], meets: replaced }
secret:
  values: { key: abc123 }
  sees: ["{{key}}"]
missing:
  more:
    - { run: kubectl describe pod -l app=report, until: "not found" }
    - { file: files/report-app.yaml, replace: "name: setings", with: "name: settings" }
    - kubectl apply -f files/report-app.yaml
  also:
    - do:
        - { file: files/report-app.yaml, replace: "name: setings", with: "name: settings" }
        - kubectl apply -f files/report-app.yaml
      undo:
        - kubectl delete -f files/report-app.yaml
        - { file: files/report-app.yaml, from: files/report-app.yaml }
complete:
  first:
    - { file: files/mail.yaml, replace: "name: ___\n                  key: ___", with: "name: mail-login\n                  key: password" }
write:
  wrong:
    - do:
        - { file: files/pay.yaml, from: solutions/pay.yaml, replace: "stringData", with: "data" }
        - kubectl apply -f files/pay.yaml
      meets: token
      undo: [kubectl wait --for=condition=Ready pod/pay]
    # The Secret is right now, but the container still has the value that it started with.
    - do:
        - { file: files/pay.yaml, from: solutions/pay.yaml }
        - kubectl apply -f files/pay.yaml
        - { passed: ready }
      meets: value
      undo: [kubectl delete -f files/pay.yaml]
    - do:
        - { file: files/pay.yaml, from: solutions/pay.yaml, replace: "key: CURRENCY", with: "key: currency" }
        - kubectl apply -f files/pay.yaml
      meets: no-map
      undo: [kubectl delete -f files/pay.yaml]
    - do:
        - { file: files/pay.yaml, from: solutions/pay.yaml, replace: "valueFrom:\n            secretKeyRef:\n              name: pay\n              key: TOKEN", with: "value: test1234" }
        - kubectl apply -f files/pay.yaml
      meets: no-secret
      undo: [kubectl delete -f files/pay.yaml]
  also:
    - do:
        - file: files/pay.yaml
          text: |
            apiVersion: v1
            kind: Secret
            metadata: { name: pay }
            data: { TOKEN: dGVzdDEyMzQ= }
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: pay }
            data: { CURRENCY: KRW }
            ---
            apiVersion: v1
            kind: Pod
            metadata: { name: pay, labels: { run: pay } }
            spec:
              containers:
                - name: main
                  image: nginx:alpine
                  envFrom: [{ secretRef: { name: pay } }, { configMapRef: { name: pay } }]
        - kubectl apply -f files/pay.yaml
      undo: [kubectl delete -f files/pay.yaml]
  first:
    - { file: files/pay.yaml, from: solutions/pay.yaml }
  more: [kubectl exec pay -- printenv CURRENCY TOKEN]
  sees: [KRW, test1234]
