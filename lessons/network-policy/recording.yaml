# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  packet: packet-4
steps:
  open:
    - run: kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
      rule: "98e890"
      output: |
        | <!DOCTYPE html>
        | <html>
        | <head>
        > <title>Welcome to nginx!</title>
        ~
  deny:
    - run: kubectl apply -f files/closed.yaml
      output: |
        | networkpolicy.networking.k8s.io/closed created
    - run: kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
      rule: 7abbf4
      output: |
        > curl: (28) Connection timed out after 3000 milliseconds
        | command terminated with exit code 28
  allow:
    - run: kubectl get pods -n street --show-labels
      rule: d753ae
      output: |
        | NAME       READY   STATUS    RESTARTS   AGE   LABELS
        > customer   1/1     Running   0          38s   role=customer
        | stranger   1/1     Running   0          38s   role=stranger
    - run: kubectl apply -f files/allow.yaml
      output: |
        | networkpolicy.networking.k8s.io/allow created
    - run: kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery
      rule: "98e890"
      output: |
        | <!DOCTYPE html>
        | <html>
        | <head>
        > <title>Welcome to nginx!</title>
        ~
    - run: kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
      rule: 7abbf4
      output: |
        > curl: (28) Connection timed out after 3000 milliseconds
        | command terminated with exit code 28
  egress:
    - run: kubectl apply -f files/way-out.yaml
      output: |
        | networkpolicy.networking.k8s.io/way-out created
    - run: kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery
      rule: 83dc12
      output: |
        > curl: (28) Resolving timed out after 3000 milliseconds
        | command terminated with exit code 28
  names:
    - run: kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery
      output: |
        | curl: (28) Resolving timed out after 3000 milliseconds
        | command terminated with exit code 28
    - run: kubectl get packettraces -l from=customer,verdict=Dropped
      rule: c92247
      output: |
        | NAME        FROM              TO                         PORT     VERDICT              AGE
        > packet-9    street/customer   svc/kube-system/kube-dns   53/UDP   Dropped by way-out   15s
        > packet-10   street/customer   svc/kube-system/kube-dns   53/UDP   Dropped by way-out   12s
        > packet-11   street/customer   svc/kube-system/kube-dns   53/UDP   Dropped by way-out   6s
        > packet-12   street/customer   svc/kube-system/kube-dns   53/UDP   Dropped by way-out   4s
    - run: kubectl apply -f files/way-out.yaml
      output: |
        | networkpolicy.networking.k8s.io/way-out configured
  write:
    - run: kubectl apply -f files/bank.yaml
      output: |
        | pod/vault created
        | service/vault created
        | pod/teller created
    - run: kubectl apply -f files/vault.yaml
      output: |
        | networkpolicy.networking.k8s.io/vault created
