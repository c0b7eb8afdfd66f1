# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  apply:
    - run: kubectl kustomize files/dev
      rule: 0c76e5
      output: |
        | apiVersion: v1
        | data:
        |   GREETING: Testing
        | kind: ConfigMap
        | metadata:
        |   labels:
        >     env: dev
        >   name: dev-settings-855gk6dfmh
        | ---
        | apiVersion: v1
        | kind: Service
        | metadata:
        |   labels:
        >     env: dev
        >   name: dev-web
        | spec:
        |   ports:
        |   - port: 80
        |   selector:
        |     app: web
        >     env: dev
        ~
    - run: kubectl apply -k files/dev
      output: |
        | configmap/dev-settings-855gk6dfmh created
        | service/dev-web created
        | deployment.apps/dev-web created
  image-and-replicas:
    - run: kubectl apply -k files/dev
      rule: e58f4e
      output: |
        | configmap/dev-settings-855gk6dfmh unchanged
        | service/dev-web unchanged
        > deployment.apps/dev-web configured
  patch:
    - run: kubectl apply -k files/dev
      rule: f62ad7
      output: |
        > error: no resource matches strategic merge patch "Deployment.v1.apps/website.[noNs]": no matches for Id Deployment.v1.apps/website.[noNs]; failed to find unique target for patch Deployment.v1.apps/website.[noNs]
  generator:
    - run: kubectl apply -k files/dev
      rule: "643879"
      output: |
        > configmap/dev-settings-ck56t9fdk6 created
        | service/dev-web unchanged
        | deployment.apps/dev-web configured
    - run: kubectl get configmaps,pods -l env=dev
      rule: "643879"
      output: |
        | NAME                                DATA   AGE
        > configmap/dev-settings-855gk6dfmh   1      29s
        > configmap/dev-settings-ck56t9fdk6   1      3s
        |
        | NAME                         READY   STATUS    RESTARTS   AGE
        | pod/dev-web-76974d7c-t6hpd   1/1     Running   0          3s
        | pod/dev-web-76974d7c-ztdt6   1/1     Running   0          3s
  own:
    - run: kubectl apply -k files/prod
      output: |
        | configmap/prod-settings-bf657m9ct9 created
        | service/prod-web created
        | deployment.apps/prod-web created
