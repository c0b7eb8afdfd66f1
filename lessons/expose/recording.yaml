# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  pod: kubia-589dbffc54-24vfq
  pod.status.podIP: 10.244.1.3
  service: kubia-http
steps:
  create:
    - run: kubectl expose deployment kubia --type=ClusterIP --name kubia-http
      output: |
        | service/kubia-http exposed
    - run: kubectl get services
      rule: 745adf
      output: |
        | NAME         TYPE        CLUSTER-IP       EXTERNAL-IP   PORT(S)    AGE
        > kubia-http   ClusterIP   10.106.171.254   <none>        8080/TCP   3s
  endpoints:
    - run: kubectl get endpointslices
      rule: 745adf
      output: |
        | NAME               ADDRESSTYPE   PORTS   ENDPOINTS                          AGE
        > kubia-http-jth9r   IPv4          8080    10.244.2.2,10.244.1.3,10.244.0.4   6s
    - run: kubectl get pods -l app=kubia -o custom-columns=NAME:metadata.name,IP:status.podIP
      rule: 1bd135
      output: |
        | NAME                     IP
        > kubia-589dbffc54-24vfq   10.244.1.3
        | kubia-589dbffc54-g29cl   10.244.2.2
        | kubia-589dbffc54-jdknn   10.244.0.4
  by-name:
    - run: kubectl exec client -- curl -sS http://kubia-http:8080
      output: |
        | You've hit kubia-589dbffc54-g29cl
  balance:
    - run: kubectl exec client -- sh -c "seq 20 | while read i; do curl -sS http://kubia-http:8080; done | sort | uniq -c"
      output: |
        |       8 You've hit kubia-589dbffc54-24vfq
        |       8 You've hit kubia-589dbffc54-g29cl
        |       4 You've hit kubia-589dbffc54-jdknn
  replace:
    - run: kubectl expose deployment kubia --name web --port=80 --target-port=8080
      output: |
        | service/web exposed
    - run: kubectl delete pod -l app=kubia
      output: |
        | pod "kubia-589dbffc54-24vfq" deleted from expose namespace
        | pod "kubia-589dbffc54-g29cl" deleted from expose namespace
        | pod "kubia-589dbffc54-jdknn" deleted from expose namespace
    - run: kubectl exec client -- curl -sS http://web
      output: |
        | You've hit kubia-589dbffc54-l6n5d
