definition:
  en: In the **Gateway API**, a GatewayClass names a controller, a Gateway opens ports, and an HTTPRoute sends requests to Services. A route names its Gateway in `parentRefs`, and the Gateway admits it in `allowedRoutes`.
  ko: "**게이트웨이 API**에서 게이트웨이클래스는 컨트롤러를 정하고, 게이트웨이는 포트를 열고, HTTPRoute는 요청을 서비스로 보냅니다. 라우트는 `parentRefs`로 게이트웨이를 가리키고, 게이트웨이는 `allowedRoutes`로 라우트를 허용합니다."
atWork:
  en: Share one entry point between teams, and release a new version by header or by weight. If a route has no effect, read its conditions `Accepted` and `ResolvedRefs`.
  ko: 여러 팀이 진입점 하나를 함께 쓰거나, 헤더와 가중치로 새 버전을 조금씩 배포할 때 씁니다. 라우트가 동작하지 않으면 `Accepted`와 `ResolvedRefs` 컨디션을 읽습니다.
file:
  name: httproute.yaml
  content: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: demo
    spec:
      parentRefs:
        - name: public
          namespace: gateway-infra
      hostnames: [demo.localhost]
      rules:
        - matches:
            - path:
                type: PathPrefix
                value: /
          backendRefs:
            - name: shop-v1
              port: 80
              weight: 90
            - name: shop-v2
              port: 80
              weight: 10
commands:
  - run: kubectl get gateways -A
    purpose: { en: Find a Gateway and its namespace, ko: 게이트웨이와 그 네임스페이스 확인 }
  - run: kubectl apply -f httproute.yaml
    purpose: { en: Attach a route (before Clean up), ko: 라우트 연결 (실습 리소스를 지우기 전에) }
  - run: kubectl describe httproute demo
    purpose: { en: Read its conditions, ko: 컨디션 확인 }
  - run: kubectl delete -f httproute.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page: https://kubernetes.io/docs/concepts/services-networking/gateway/
