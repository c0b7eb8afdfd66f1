# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  aws: aws
  aws.data.key: YWJjMTIz
  colour: blue
  fresh: shop-5c88d5864c-wkbmt
  key: abc123
  other: red
steps:
  env:
    - run: kubectl create configmap settings --from-literal=color={{colour}}
      output: |
        | configmap/settings created
    - run: kubectl apply -f files/shop-app.yaml
      output: |
        | deployment.apps/shop created
    - run: kubectl logs deployment/shop
      output: |
        | variable: blue, file: blue
        | variable: blue, file: blue
  change:
    - run: kubectl edit configmap settings
      rule: f2a923
      output: |
        ~
        | configmap/settings edited
    - run: kubectl logs deployment/shop --tail=3
      rule: d54a9a
      output: |
        | variable: blue, file: blue
        | variable: blue, file: blue
        > variable: blue, file: red
  restart:
    - run: kubectl rollout restart deployment/shop
      output: |
        | deployment.apps/shop restarted
  secret:
    - run: kubectl create secret generic aws --from-literal=key={{key}}
      output: |
        | secret/aws created
    - run: kubectl get secret aws -o yaml
      rule: cdabe2
      output: |
        | apiVersion: v1
        | data:
        >   key: YWJjMTIz
        | kind: Secret
        | metadata:
        |   creationTimestamp: "2027-01-02T06:26:54Z"
        |   name: aws
        |   namespace: configuration
        |   resourceVersion: "202"
        |   uid: be1dc460-34d1-4336-acb3-aa15b64ff240
        | type: Opaque
    - run: kubectl exec deployment/shop -- sh -c "echo {{aws.data.key}} | base64 -d"
      output: |
        | abc123
  missing:
    - run: kubectl apply -f files/report-app.yaml
      output: |
        | deployment.apps/report created
    - run: kubectl describe pod -l app=report
      rule: 3d6393
      output: |
        | Name:             report-6bb8d99f8d-lfj7t
        ~
        |     State:          Waiting
        |       Reason:       CreateContainerConfigError
        ~
        | Events:
        |   Type     Reason     Age   From               Message
        |   ----     ------     ----  ----               -------
        ~
        >   Warning  Failed     4s    kubelet            Error: configmap "setings" not found
  complete:
    - run: kubectl apply -f files/mail.yaml
      output: |
        | configmap/mail-settings created
        | secret/mail-login created
        | deployment.apps/mail created
  write:
    - run: kubectl apply -f files/pay.yaml
      output: |
        | configmap/pay created
        | secret/pay created
        | pod/pay created
