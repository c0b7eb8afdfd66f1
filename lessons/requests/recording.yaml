# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  cpu: "1333"
  packed: sleepy-67b46d9c6-5bkxj
  packed.spec.nodeName: node-1
  report: report-56d8c9cf64-wghwt
  waiting: sleepy-646d8c6777-sks6x
steps:
  fill:
    - run: kubectl scale deployment/sleepy --replicas=7
      output: |
        | deployment.apps/sleepy scaled
    - run: kubectl describe pod {{waiting}}
      rule: "418e66"
      output: |
        | Name:             sleepy-646d8c6777-sks6x
        ~
        | Status:           Pending
        ~
        |     Requests:
        |       cpu:        1500m
        ~
        | Events:
        |   Type     Reason            Age   From               Message
        |   ----     ------            ----  ----               -------
        >   Warning  FailedScheduling  5s    default-scheduler  0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.
    - run: kubectl top nodes
      output: |
        | NAME     CPU(cores)   CPU(%)   MEMORY(bytes)   MEMORY(%)
        | node-1   50m          1%       261Mi           3%
        | node-2   50m          1%       259Mi           3%
        | node-3   50m          1%       259Mi           3%
  pack:
    - run: kubectl set resources deployment/sleepy --requests=cpu={{cpu}}m
      output: |
        | deployment.apps/sleepy resource requirements updated
    - run: kubectl scale deployment/sleepy --replicas=9
      output: |
        | deployment.apps/sleepy scaled
  strategy:
    - run: kubectl apply -f files/packed.yaml
      output: |
        | deployment.apps/sleepy configured
    - run: kubectl get pods -o custom-columns=NAME:metadata.name,NODE:spec.nodeName
      output: |
        | NAME                     NODE
        | sleepy-67b46d9c6-5bkxj   node-1
        | sleepy-67b46d9c6-d4m87   node-1
        | sleepy-67b46d9c6-xz6bv   node-1
  limit:
    - run: kubectl apply -f files/report.yaml
      output: |
        | deployment.apps/report created
    - run: kubectl describe pod -l app=report
      rule: e573f0
      output: |
        | Name:             report-56d8c9cf64-wghwt
        ~
        |     Last State:     Terminated
        >       Reason:       OOMKilled
        |       Exit Code:    137
        ~
        |     Limits:
        |       memory:  100Mi
        ~
  enough:
    - run: kubectl apply -f files/report.yaml
      output: |
        | deployment.apps/report configured
  write:
    - run: kubectl scale deployment/sleepy --replicas=3
      output: |
        | deployment.apps/sleepy scaled
    - run: kubectl apply -f files/api.yaml
      output: |
        | deployment.apps/api created
