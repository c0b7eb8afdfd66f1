# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  caller: client
  caller.status.podIP: 10.244.1.2
  client: client
  client.status.podIP: 10.244.1.2
steps:
  rooms:
    - run: kubectl get namespaces
      rule: "847313"
      output: |
        | NAME              STATUS   AGE
        > default           Active   4s
        | kube-node-lease   Active   4s
        | kube-public       Active   4s
        | kube-system       Active   4s
    - run: kubectl create namespace team-a
      output: |
        | namespace/team-a created
    - run: kubectl create namespace team-b
      output: |
        | namespace/team-b created
  same-name:
    - run: kubectl apply -f files/web.yaml -n team-a
      output: |
        | deployment.apps/web created
        | service/web created
        | pod/client created
    - run: kubectl apply -f files/web.yaml -n team-b
      output: |
        | deployment.apps/web created
        | service/web created
        | pod/client created
  own:
    - run: kubectl exec client -n team-a -- curl -sS http://web
      output: |
        | You've hit web-5448645bb7-phql7
  across:
    - run: kubectl exec client -n team-a -- curl -sS http://web.team-b
      output: |
        | You've hit web-5448645bb7-fh2rb
  current:
    - run: kubectl config set-context --current --namespace=team-a
      output: |
        | Context "drydock" modified.
    - run: kubectl get pods
      output: |
        | NAME                   READY   STATUS    RESTARTS   AGE
        | client                 1/1     Running   0          17s
        | web-5448645bb7-phql7   1/1     Running   0          17s
    - run: kubectl config set-context --current --namespace=default
      output: |
        | Context "drydock" modified.
