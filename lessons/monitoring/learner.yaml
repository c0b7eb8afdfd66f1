top:
  instead:
    - { speed: 20 }
    - { run: kubectl top pods, until: shop- }
    - kubectl exec deployment/customers -- wget -q -O- http://shop.signals.svc.cluster.local/break
    - { passed: broken }
    - kubectl top pods
    - { run: kubectl top nodes, until: node-1 }
query:
  values: { code: "200" }
  wrong:
    # Has written the code of success.
    - { do: [{ speed: 20 }], meets: success }
  instead:
    - { speed: 20 }
    - run: kubectl exec deployment/customers -- wget -q -O- http://prometheus.signals.svc.cluster.local:9090/api/v1/query --post-data "query=sum by (code) (rate(http_requests_total{code!='200'}[1m]))"
      until: '"code"'
      copies: code
dashboard:
  values: { sick: shop-0-00000 }
  wrong:
    - do:
        # After a restart, Prometheus needs a moment to find the failing pod.
        - run: kubectl get --raw "/api/v1/namespaces/signals/services/prometheus:9090/proxy/api/v1/query?query=shop_database_up==0"
          until: shop-
        - run: kubectl get --raw "/api/v1/namespaces/signals/services/prometheus:9090/proxy/api/v1/query?query=shop_database_up==1"
          until: shop-
          copies: sick
      meets: well
  instead:
    - run: kubectl exec deployment/customers -- wget -q -O- http://prometheus.signals.svc.cluster.local:9090/api/v1/query --post-data "query=sum by (pod) (rate(http_requests_total{code!='200'}[1m]))"
      until: shop-
      copies: sick
alert:
  wrong:
    # Applies the rule as it is, so that it fires at once.
    - do: [{ speed: 20 }, kubectl apply -f files/alert.yaml]
      meets: hasty
      undo:
        - kubectl delete -f files/alert.yaml
        - { run: "kubectl get --raw /api/v1/namespaces/signals/services/prometheus:9090/proxy/api/v1/rules", until: '"groups":[]' }
    - do: [{ file: files/alert.yaml, replace: "for: 0s", with: "for: 30" }, kubectl apply -f files/alert.yaml]
      meets: unit
      undo: [kubectl delete -f files/alert.yaml, { file: files/alert.yaml, replace: "for: 30", with: "for: 0s" }]
  first:
    - { speed: 20 }
    - { file: files/alert.yaml, replace: "for: 0s", with: "for: 30s" }
mend:
  wrong:
    # Without orders, none fails.
    - do: [kubectl scale deployment customers --replicas=0]
      meets: customers
      undo: [kubectl scale deployment customers --replicas=1]
  more: [{ speed: 20 }]
