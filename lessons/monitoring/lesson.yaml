id: monitoring
# Not `monitoring`: that one belongs to the Prometheus that the dashboard installs.
namespace: signals
start: [start/prometheus.yaml, start/shop.yaml, start/customers.yaml]
needsSuccess: true
steps:
  - id: guess
    type: predict
    problems: [request-failed]
    options: [good, bad, unknown]
    right: unknown
  - id: top
    type: do
    problems: [request-failed]
    commands:
      - { run: kubectl top pods, shown: "" }
      - { run: "kubectl exec deployment/customers -- wget -q -O- http://shop.signals.svc.cluster.local/break", hasButton: true }
      - { run: kubectl top nodes, shown: "" }
    checks:
      - { id: pods, request: { command: kubectl top pod } }
      - { id: broken, promql: shop_database_up == 0 }
      - { id: nodes, request: { command: kubectl top node } }
  - id: how-prometheus-works
    type: read
    problems: [request-failed]
    covers: [prometheus]
  - id: query
    type: do
    problems: [request-failed]
    afterRestart:
      - "kubectl exec deployment/customers -- wget -q -O- http://shop.signals.svc.cluster.local/break"
    guess: guess
    ask:
      - { id: code, pattern: "[1-5][0-9][0-9]" }
    checks:
      - { id: failing, promql: 'http_requests_total{code="{{code}}", code!="200"}' }
    mistakes:
      - { id: success, promql: 'http_requests_total{code="{{code}}", code="200"}' }
      # A pod that could not be scraped does not count as well.
      - { id: healed, promql: min(shop_database_up or 0 * up) == 1 }
  - id: dashboard
    type: observe
    problems: [request-failed]
    afterRestart:
      - "kubectl exec deployment/customers -- wget -q -O- http://shop.signals.svc.cluster.local/break"
    ask:
      - { id: sick, pattern: "shop-[a-z0-9]+-[a-z0-9]{5}" }
    checks:
      - { id: found, promql: 'shop_database_up{pod="{{sick}}"} == 0' }
    mistakes:
      - { id: well, promql: 'shop_database_up{pod="{{sick}}"} == 1' }
      - { id: healed, promql: min(shop_database_up or 0 * up) == 1 }
    covers: [grafana, which-metrics]
  - id: metrics-and-logs
    type: read
    problems: [request-failed]
  - id: alert
    type: do
    problems: [request-failed]
    afterRestart:
      - "kubectl get --raw /api/v1/namespaces/signals/pods/{{sick}}:8080/proxy/break"
    files: [files/alert.yaml]
    commands:
      - { run: kubectl apply -f files/alert.yaml, shown: "" }
    checks:
      - { id: pending, promql: 'count_over_time(ALERTS{alertname="ShopErrors", alertstate="pending"}[1h])' }
      - { id: firing, promql: 'ALERTS{alertname="ShopErrors", alertstate="firing"}', after: pending }
    mistakes:
      - { id: unit, cel: "object.data['shop.yaml'].matches('(?m)for: *[1-9][0-9]* *$')", of: configmaps/prometheus-rules }
      - id: hasty
        promql: 'ALERTS{alertstate="firing"} unless on (alertname) count_over_time(ALERTS{alertstate="pending"}[1h])'
      - { id: healed, promql: min(shop_database_up or 0 * up) == 1 }
  - id: mend
    type: repair
    afterRestart:
      - run: "kubectl get --raw /api/v1/namespaces/signals/pods/{{sick}}:8080/proxy/break"
        unless: "kubectl delete pod {{sick}}"
    commands:
      - { run: "kubectl delete pod {{sick}}", shown: "" }
    checks:
      - { id: well, promql: sum(shop_database_up) >= 3 and min(shop_database_up or 0 * up) == 1 }
      - { id: resolved, promql: 'absent(ALERTS{alertname="ShopErrors"})', after: well }
    keeps:
      - { id: customers, object: deployments.apps/customers, equals: { spec.replicas: 1 } }
      - { id: rule, object: configmaps/prometheus-rules }
    mistakes:
      - { id: second, promql: 'shop_database_up{pod!="{{sick}}"} == 0' }
  - id: outage
    type: read
    optional: true
  - id: recap
    type: recap
    questions:
      - { id: wake, options: [cpu, errors], right: errors }
      - { id: scenario, options: [store, prometheus, previous], right: store }
