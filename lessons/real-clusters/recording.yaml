# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  copies: "3"
steps:
  contexts:
    - run: kubectl config get-contexts
      rule: dfbbb3
      output: |
        | CURRENT   NAME      CLUSTER   AUTHINFO           NAMESPACE
        > *         drydock   drydock   kubernetes-admin   real-clusters
        |           harbour   harbour   harbour
    - run: kubectl config use-context harbour
      output: |
        | Switched to context "harbour".
    - run: kubectl get nodes
      output: |
        | NAME     STATUS   ROLES           AGE   VERSION
        | node-1   Ready    control-plane   16s   v1.36.0
  same-file:
    - run: kubectl apply -f files/shop.yaml
      output: |
        | deployment.apps/shop created
  back:
    - run: kubectl config use-context drydock
      output: |
        | Switched to context "drydock".
    - run: kubectl get deployment shop
      output: |
        | Error from server (NotFound): deployments.apps "shop" not found
    - run: kubectl apply -f files/shop.yaml
      output: |
        | deployment.apps/shop created
