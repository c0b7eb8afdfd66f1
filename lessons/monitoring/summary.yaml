definition:
  en: "**Prometheus** scrapes metrics at intervals, stores them as time series, and evaluates alerting rules written in PromQL. `kubectl top` shows only current CPU and memory use."
  ko: "**Prometheus**는 메트릭을 주기적으로 수집해 시계열로 저장하고, PromQL로 작성한 알림 규칙을 평가합니다. `kubectl top`은 현재의 CPU와 메모리 사용량만 보여 줍니다."
atWork:
  en: "A `Running` pod can still fail its users. Watch the four golden signals: latency, traffic, errors and saturation."
  ko: 파드가 `Running`이어도 요청은 실패할 수 있습니다. 골든 시그널인 지연 시간, 트래픽, 오류, 포화도를 지켜봅니다.
file:
  name: rules.yaml
  content: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: prometheus-rules
    data:
      shop.yaml: |
        groups:
          - name: shop
            rules:
              - alert: TargetDown
                expr: up == 0
                for: 5m
commands:
  - run: kubectl top pods
    purpose: { en: Usage of pods, ko: 파드의 사용량 조회 }
  - run: kubectl top nodes
    purpose: { en: Usage of nodes, ko: 노드의 사용량 조회 }
  - run: kubectl apply -f rules.yaml
    purpose: { en: Update the rule file that Prometheus mounts (before Clean up), ko: Prometheus가 마운트한 규칙 파일 변경 (실습 리소스를 지우기 전에) }
  - run: kubectl delete -f rules.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page: https://prometheus.io/docs/introduction/overview/
