grid: |
  gateway
  route
  service
boxes:
  gateway: { kind: Gateway, name: public, note: "allowedRoutes: gateway-shop", state: ok }
  route: { kind: HTTPRoute, name: blog, note: "parentRefs: public", state: error }
  service: { kind: Service, name: blog }
arrows:
  - { from: gateway, to: route, label: "Accepted: True" }
  - { from: route, to: service, label: "ResolvedRefs: True" }
frames:
  - caption:
      en: "The route names the Gateway, but the listener does not admit its namespace. Users get 404."
      ko: "라우트가 게이트웨이를 지정했지만 리스너가 그 네임스페이스를 허용하지 않습니다. 사용자는 404를 받습니다."
    arrows:
      - { from: gateway, to: route, type: blocked, label: "Accepted: False" }
      - { from: route, to: service, type: idle, label: "ResolvedRefs: True" }
  - caption:
      en: "Both sides agree, and requests reach the Service."
      ko: "양쪽이 동의하면 요청이 서비스에 도착합니다."
    set: { gateway: { note: "allowedRoutes: gateway-shop, gateway-blog" }, route: { state: ok } }
  - caption:
      en: "If the Service is deleted, the route stays attached, and users get 500."
      ko: "서비스가 삭제되면 라우트는 연결된 채로 남고, 사용자는 500을 받습니다."
    set: { route: { state: warning }, service: { state: gone } }
    arrows: [{ from: route, to: service, type: blocked, label: "ResolvedRefs: False" }]
