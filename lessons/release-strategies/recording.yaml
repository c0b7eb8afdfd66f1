# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  recreate:
    - run: kubectl exec client -- sh -c "while true; do curl -sS -m 1 http://ledger; sleep 1; done"
      rule: 6be07b
      output: |
        | v1
        | v1
        | v1
        | v1
        > curl: (7) Failed to connect to ledger port 80 after 0 ms: Could not connect to server
        > curl: (7) Failed to connect to ledger port 80 after 0 ms: Could not connect to server
        > curl: (7) Failed to connect to ledger port 80 after 0 ms: Could not connect to server
        > curl: (7) Failed to connect to ledger port 80 after 0 ms: Could not connect to server
        | v2
        | v2
        | v2
        | v2
    - run: kubectl set env deployment/ledger ECHO_TEXT=v2
      output: |
        | deployment.apps/ledger env updated
  preview:
    - run: kubectl apply -f files/green.yaml
      output: |
        | deployment.apps/shop-green created
        | service/shop-preview created
    - run: kubectl exec client -- curl -sS http://shop-preview http://shop
      output: |
        | v2
        | v1
  switch:
    - run: kubectl set selector service shop app=shop,slot=green
      output: |
        | service/shop selector updated
    - run: kubectl exec client -- curl -sS http://shop
      output: |
        | v2
  share:
    - run: kubectl apply -f files/trial.yaml
      output: |
        | deployment.apps/search-trial created
    - run: kubectl exec client -- sh -c "seq 100 | xargs -I N curl -sS http://search | sort | uniq -c"
      rule: f5375e
      output: |
        |      76 v1
        >      24 v2 ERROR
  abort:
    - run: kubectl delete deployment search-trial
      output: |
        | deployment.apps "search-trial" deleted from release-strategies namespace
  write:
    - run: kubectl apply -f files/canary.yaml
      output: |
        | deployment.apps/shop-canary created
    - run: kubectl scale deployment shop-green --replicas=4
      output: |
        | deployment.apps/shop-green scaled
