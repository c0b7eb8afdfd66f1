# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  pod: kubia-589dbffc54-lxkwq
  pod.status.podIP: 10.244.2.2
  service: kubia-http
steps:
  create:
    - run: kubectl expose deployment kubia --type=ClusterIP --name kubia-http
      output: |
        | service/kubia-http exposed
    - run: kubectl get services
      rule: 745adf
      output: |
        | NAME         TYPE        CLUSTER-IP      EXTERNAL-IP   PORT(S)    AGE
        > kubia-http   ClusterIP   10.106.61.127   <none>        8080/TCP   3s
  endpoints:
    - run: kubectl get endpointslices
      rule: 745adf
      output: |
        | NAME               ADDRESSTYPE   PORTS   ENDPOINTS                          AGE
        > kubia-http-jdxkk   IPv4          8080    10.244.2.2,10.244.1.3,10.244.0.4   6s
    - run: kubectl get pods -l app=kubia -o custom-columns=NAME:metadata.name,IP:status.podIP
      rule: 1bd135
      output: |
        | NAME                     IP
        > kubia-589dbffc54-lxkwq   10.244.2.2
        | kubia-589dbffc54-rk4kc   10.244.0.4
        | kubia-589dbffc54-t9df2   10.244.1.3
  by-name:
    - run: kubectl exec client -- curl -sS http://kubia-http:8080
      output: |
        | You've hit kubia-589dbffc54-t9df2
  balance:
    - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS http://kubia-http:8080; done | sort | uniq -c"
      output: |
        |       6 You've hit kubia-589dbffc54-lxkwq
        |       5 You've hit kubia-589dbffc54-rk4kc
        |       9 You've hit kubia-589dbffc54-t9df2
  replace:
    - run: kubectl delete pod -l app=kubia
      output: |
        | pod "kubia-589dbffc54-lxkwq" deleted from expose namespace
        | pod "kubia-589dbffc54-rk4kc" deleted from expose namespace
        | pod "kubia-589dbffc54-t9df2" deleted from expose namespace
    - run: kubectl exec client -- curl -sS http://kubia-http:8080
      output: |
        | You've hit kubia-589dbffc54-2q62w
