# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  mine: shop
  name: shop
  now: shop
  now.spec.replicas: "10"
steps:
  added:
    - run: kubectl apply -f files/small.yaml
      output: |
        | pod/small created
    - run: kubectl get pod small -o yaml
      rule: 85338d
      output: |
        | apiVersion: v1
        | kind: Pod
        ~
        | spec:
        |   containers:
        |   - image: nginx
        ~
        >   serviceAccountName: default
        |   terminationGracePeriodSeconds: 30
        |   tolerations:
        |   - effect: NoExecute
        |     key: node.kubernetes.io/not-ready
        |     operator: Exists
        >     tolerationSeconds: 300
        ~
    - run: kubectl get requesttraces --field-selector spec.name=small -o "custom-columns=VERB:.spec.verb,ADDED BY:.status.admission[*].plugin"
      rule: 2b3eca
      output: |
        | VERB     ADDED BY
        | get      <none>
        > create   Defaults,ServiceAccount,Priority,DefaultTolerationSeconds
        | create   <none>
        | update   <none>
        | get      <none>
  refused:
    - run: kubectl create deployment minus --image=nginx --replicas=-1
      output: |
        | error: failed to create deployment: Deployment.apps "minus" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0
  quota:
    - run: kubectl delete pod small
      output: |
        | pod "small" deleted from admission namespace
    - run: kubectl create quota ten --hard=pods=10
      output: |
        | resourcequota/ten created
  twelve:
    - run: kubectl create deployment {{name}} --image=nginx --replicas=12
      output: |
        | deployment.apps/shop created
    - run: kubectl describe replicasets
      rule: 991ad9
      output: |
        | Name:           shop-7c7d577bb
        ~
        | Replicas:       10 current / 12 desired
        ~
        | Events:
        |   Type     Reason            Age              From                   Message
        |   ----     ------            ----             ----                   -------
        ~
        >   Warning  FailedCreate      3s               replicaset-controller  Error creating: pods "shop-7c7d577bb-vjn5f" is forbidden: exceeded quota: ten, requested: pods=1, used: pods=10, limited: pods=10
        ~
  mend:
    - run: kubectl scale deployment/{{name}} --replicas=10
      output: |
        | deployment.apps/shop scaled
  defaults:
    - run: kubectl apply -f files/team.yaml
      output: |
        | namespace/admission-team created
        | deployment.apps/team-app created
    - run: kubectl apply -f files/defaults.yaml
      output: |
        | limitrange/defaults created
    - run: kubectl get pods -n admission-team -o "custom-columns=NAME:.metadata.name,REQUEST:.spec.containers[0].resources.requests.memory,LIMIT:.spec.containers[0].resources.limits.memory"
      rule: "237e62"
      output: |
        | NAME                        REQUEST   LIMIT
        > team-app-76fdfc45fd-4tn5v   <none>    <none>
  new-pods:
    - run: kubectl rollout restart deployment/team-app -n admission-team
      output: |
        | deployment.apps/team-app restarted
    - run: kubectl get pods -n admission-team -o "custom-columns=NAME:.metadata.name,REQUEST:.spec.containers[0].resources.requests.memory,LIMIT:.spec.containers[0].resources.limits.memory"
      rule: 5df471
      output: |
        | NAME                        REQUEST   LIMIT
        > team-app-74f545df46-qnxjj   32Mi      64Mi
