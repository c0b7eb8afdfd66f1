# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  fresh: agent-z4fcd
  key: gpu
steps:
  agent:
    - run: kubectl apply -f files/agent.yaml
      output: |
        | daemonset.apps/agent created
    - run: kubectl get pods
      output: |
        | NAME          READY   STATUS    RESTARTS   AGE
        | agent-fhwjk   1/1     Running   0          3s
        | agent-gdcd2   1/1     Running   0          3s
        | agent-th69p   1/1     Running   0          3s
    - run: kubectl logs -l app=agent
      output: |
        | 06:13:15 node-2 is up
        | 06:13:15 node-3 is up
        | 06:13:15 node-1 is up
  new-node:
    - run: kubectl apply -f files/node.yaml
      output: |
        | machine.lab.drydock.dev/node-8 created
    - run: kubectl get daemonset agent
      rule: 2a2fad
      output: |
        | NAME    DESIRED   CURRENT   READY   UP-TO-DATE   AVAILABLE   NODE SELECTOR   AGE
        > agent   4         4         4       4            4           <none>          16s
  skip:
    - run: kubectl taint node node-8 {{key}}:NoExecute
      output: |
        | node/node-8 tainted
  tolerate:
    - run: kubectl apply -f files/agent.yaml
      output: |
        | daemonset.apps/agent configured
  write:
    - run: kubectl apply -f files/cache.yaml
      output: |
        | daemonset.apps/cache created
