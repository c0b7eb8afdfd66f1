# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  big: big
  big.spec.nodeName: node-3
  mine: mine
  mine.spec.nodeName: node-2
  name: mine
  picky: picky
steps:
  filter:
    - run: kubectl cordon node-2
      output: |
        | node/node-2 cordoned
    - run: kubectl apply -f files/big.yaml
      output: |
        | pod/big created
  bind:
    - run: kubectl describe pod big
      rule: 16a8d7
      output: |
        | Name:             big
        ~
        | Node:             node-3/172.18.0.4
        ~
        | Events:
        |   Type    Reason     Age   From               Message
        |   ----    ------     ----  ----               -------
        >   Normal  Scheduled  4s    default-scheduler  Successfully assigned scheduler/big to node-3
        |   Normal  Pulling    4s    kubelet            Pulling image "nginx"
        |   Normal  Pulled     4s    kubelet            Successfully pulled image "nginx" in 0s (0s including waiting). Image size: 6030 bytes.
        |   Normal  Created    4s    kubelet            Container created
        |   Normal  Started    4s    kubelet            Container started
  score:
    - run: kubectl uncordon node-2
      output: |
        | node/node-2 uncordoned
    - run: kubectl run {{name}} --image=nginx
      output: |
        | pod/mine created
    - run: kubectl get schedulingdecisions
      rule: 80333c
      output: |
        | NAME   NODE     FITTING   SCORES                          AGE
        | big    node-3   1/3       <none>                          13s
        > mine   node-2   3/3       node-2=95,node-3=48,node-1=41   3s
  picky:
    - run: kubectl cordon node-1
      output: |
        | node/node-1 cordoned
    - run: kubectl apply -f files/picky.yaml
      output: |
        | pod/picky created
    - run: kubectl describe pod picky
      rule: aba72e
      output: |
        | Name:             picky
        ~
        | Status:           Pending
        ~
        | Node-Selectors:              disk=ssd
        ~
        | Events:
        |   Type     Reason            Age   From               Message
        |   ----     ------            ----  ----               -------
        >   Warning  FailedScheduling  3s    default-scheduler  0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.
    - run: kubectl get schedulingdecision picky -o "jsonpath-as-json={..remedy}"
      rule: 68dfb3
      output: |
        ~
        |     "The pod needs a node with disk=ssd. Label a node so, or change the pod's nodeSelector or node affinity."
        K     "disk=ssd 조건에 맞는 노드가 필요합니다. 노드에 레이블을 붙이거나 파드의 nodeSelector 또는 노드 어피니티를 바꾸세요."
        ~
  pending:
    - run: kubectl label node node-3 disk=ssd
      output: |
        | node/node-3 labeled
  apart:
    - run: kubectl apply -f files/pay.yaml
      output: |
        | deployment.apps/pay created
  too-many:
    - run: kubectl scale deployment/pay --replicas=8
      output: |
        | deployment.apps/pay scaled
    - run: kubectl scale deployment/pay --replicas=2
      output: |
        | deployment.apps/pay scaled
