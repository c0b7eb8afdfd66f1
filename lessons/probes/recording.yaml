# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  cured: sick-84645c9b5-64pkv
  service: shop
  shop: shop-84c9dbbf5b-j49lk
  sick: sick-7d9b5dbb98-xppdj
steps:
  blind:
    - run: kubectl exec client -- sh -c "for i in 1 2 3 4 5 6 7 8; do curl -sS http://sick; echo; done"
      rule: 54acc8
      output: |
        | You've hit sick-7d9b5dbb98-xppdj
        |
        | You've hit sick-7d9b5dbb98-xppdj
        |
        | You've hit sick-7d9b5dbb98-xppdj
        |
        | You've hit sick-7d9b5dbb98-xppdj
        |
        | You've hit sick-7d9b5dbb98-xppdj
        |
        > I'm not well. Please restart me!
        > I'm not well. Please restart me!
        > I'm not well. Please restart me!
    - run: kubectl get pods
      rule: 4c5b84
      output: |
        | NAME                    READY   STATUS    RESTARTS   AGE
        | client                  1/1     Running   0          7s
        | shop-84c9dbbf5b-j49lk   1/1     Running   0          7s
        | shop-84c9dbbf5b-nf74h   1/1     Running   0          7s
        | shop-84c9dbbf5b-p4rld   1/1     Running   0          7s
        > sick-7d9b5dbb98-xppdj   1/1     Running   0          7s
  liveness:
    - run: kubectl apply -f files/sick.yaml
      output: |
        | deployment.apps/sick configured
    - run: kubectl get pods -w
      rule: 6d82dc
      output: |
        | NAME                    READY   STATUS    RESTARTS   AGE
        | client                  1/1     Running   0          13s
        | shop-84c9dbbf5b-j49lk   1/1     Running   0          13s
        | shop-84c9dbbf5b-nf74h   1/1     Running   0          13s
        | shop-84c9dbbf5b-p4rld   1/1     Running   0          13s
        | sick-84645c9b5-64pkv    1/1     Running   0          3s
        > sick-84645c9b5-64pkv    1/1     Running   1 (0s ago)   8s
  readiness:
    - run: kubectl delete deployment/sick service/sick
      output: |
        | deployment.apps "sick" deleted from probes namespace
        | service "sick" deleted from probes namespace
    - run: kubectl exec {{shop}} -- rm /tmp/ready
    - run: kubectl describe service shop
      rule: "266073"
      output: |
        | Name:                     shop
        ~
        | Selector:                 app=shop
        ~
        | Port:                     <unset>  80/TCP
        | TargetPort:               8080/TCP
        > Endpoints:                10.244.1.3:8080,10.244.2.3:8080
        ~
  back:
    - run: kubectl exec {{shop}} -- touch /tmp/ready
  deaf:
    - run: kubectl apply -f files/deaf.yaml
      output: |
        | pod/deaf created
    - run: kubectl delete pod deaf
      output: |
        | pod "deaf" deleted from probes namespace
  complete:
    - run: kubectl apply -f files/cache.yaml
      output: |
        | deployment.apps/cache created
  write:
    - run: kubectl apply -f files/docs.yaml
      output: |
        | deployment.apps/docs created
  startup:
    - run: kubectl apply -f files/slow.yaml
      output: |
        | deployment.apps/slow created
