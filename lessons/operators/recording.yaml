# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  discover:
    - run: kubectl get crds
      output: |
        | NAME                         CREATED AT
        | websites.learn.example.com   2027-01-02T06:15:23Z
    - run: kubectl get websites -o yaml
      rule: 9c9df3
      output: |
        | apiVersion: v1
        | items:
        | - apiVersion: learn.example.com/v1
        >   kind: Website
        |   metadata:
        ~
        |     creationTimestamp: "2027-01-02T06:15:23Z"
        |     generation: 1
        |     name: blog
        |     namespace: operators
        |     resourceVersion: "149"
        |     uid: 765e1f81-9cd1-4643-afe1-38dc13c5b86d
        |   spec:
        |     message: News
        |     replicas: 1
        | kind: List
        | metadata:
        |   resourceVersion: ""
  create:
    - run: kubectl explain website.spec
      rule: 36a115
      output: |
        | GROUP:      learn.example.com
        | KIND:       Website
        | VERSION:    v1
        |
        | FIELD: spec <Object>
        |
        |
        | DESCRIPTION:
        |     <empty>
        | FIELDS:
        |   message	<string> -required-
        |     One word that the site answers with.
        |
        >   replicas	<integer> -required-
        |     How many pods serve the site.
    - run: kubectl apply -f files/shop.yaml
      rule: 4303ee
      output: |
        > The Website "shop" is invalid: spec.replicas: Invalid value: 9: spec.replicas in body should be less than or equal to 3
    - run: kubectl get pods
      output: |
        | NAME     READY   STATUS    RESTARTS   AGE
        | client   1/1     Running   0          22s
  install:
    - run: kubectl apply -f files/operator.yaml
      output: |
        | serviceaccount/operator created
        | role.rbac.authorization.k8s.io/operator created
        | rolebinding.rbac.authorization.k8s.io/operator created
        | deployment.apps/operator created
    - run: kubectl exec client -- curl -sS http://shop
      output: |
        | Welcome
  reconcile:
    - run: kubectl scale deployment/shop --replicas=3
      output: |
        | deployment.apps/shop scaled
    - run: kubectl get deployments
      rule: c1b3ab
      output: |
        | NAME       READY   UP-TO-DATE   AVAILABLE   AGE
        | blog       1/1     1            1           10s
        | operator   1/1     1            1           10s
        > shop       2/2     2            2           10s
  versions:
    - run: kubectl apply -f files/old.yaml
      rule: c50c64
      output: |
        > error: resource mapping not found for name: "shop" namespace: "" from "files/old.yaml": no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"
        | ensure CRDs are installed first
    - run: kubectl api-resources --api-group=policy
      rule: bba521
      output: |
        | NAME                   SHORTNAMES   APIVERSION   NAMESPACED   KIND
        > poddisruptionbudgets   pdb          policy/v1    true         PodDisruptionBudget
  write:
    - run: kubectl apply -f files/backup-crd.yaml
      output: |
        | customresourcedefinition.apiextensions.k8s.io/backups.learn.example.com created
