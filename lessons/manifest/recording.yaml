# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  mine: shop
  name: shop
steps:
  four-fields:
    - run: kubectl explain deployment.spec.replicas
      rule: 0b261b
      output: |
        | GROUP:      apps
        | KIND:       Deployment
        | VERSION:    v1
        |
        > FIELD: replicas <integer>
        |
        |
        | DESCRIPTION:
        |     Number of desired pods. This is a pointer to distinguish between explicit
        |     zero and not specified. Defaults to 1.
    - run: kubectl apply -f files/web.yaml
      output: |
        | deployment.apps/shop created
  twice:
    - run: kubectl apply -f files/web.yaml
      output: |
        | deployment.apps/shop unchanged
    - run: kubectl diff -f files/web.yaml
      rule: bc453f
      output: |
        ~
        |  spec:
        |    progressDeadlineSeconds: 600
        > -  replicas: 2
        > +  replicas: 3
        |    revisionHistoryLimit: 10
        |    selector:
        |      matchLabels:
  typo:
    - run: kubectl apply -f files/typo.yaml
      rule: b18060
      output: |
        > Error from server (BadRequest): error when creating "files/typo.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replica"
  tab:
    - run: kubectl apply -f files/notes.yaml
      rule: ac864c
      output: |
        > error: error parsing files/notes.yaml: error converting YAML to JSON: yaml: line 4: found character that cannot start any token
  complete:
    - run: kubectl explain deployment.spec.template.spec.containers.ports --recursive
      rule: d0d633
      output: |
        | GROUP:      apps
        | KIND:       Deployment
        | VERSION:    v1
        |
        | FIELD: ports <[]ContainerPort>
        ~
        | FIELDS:
        >   containerPort	<integer> -required-
        |   hostIP	<string>
        |   hostPort	<integer>
        |   name	<string>
        |   protocol	<string>
        |   enum: SCTP, TCP, UDP
    - run: kubectl apply -f files/hello.yaml
      output: |
        | deployment.apps/hello created
  draft:
    - run: kubectl create deployment draft --image=nginx --dry-run=client -o yaml
      rule: 94a0e0
      output: |
        | apiVersion: apps/v1
        | kind: Deployment
        | metadata:
        |   labels:
        |     app: draft
        |   name: draft
        | spec:
        |   replicas: 1
        |   selector:
        |     matchLabels:
        |       app: draft
        |   strategy: {}
        |   template:
        |     metadata:
        |       labels:
        |         app: draft
        |     spec:
        |       containers:
        |       - image: nginx
        |         name: nginx
        |         resources: {}
        > status: {}
  write:
    - run: kubectl apply -f files/blog.yaml
      output: |
        | deployment.apps/blog created
