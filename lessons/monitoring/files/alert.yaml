apiVersion: v1
kind: ConfigMap
metadata:
  name: prometheus-rules
data:
  shop.yaml: |
    groups:
      - name: shop
        rules:
          - alert: ShopErrors
            expr: |
              sum(rate(http_requests_total{code=~"5.."}[30s]))
                / sum(rate(http_requests_total[30s])) > 0.05
            for: 0s
            annotations:
              summary: More than 5% of all orders fail.
