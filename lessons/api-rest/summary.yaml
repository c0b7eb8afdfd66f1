definition:
  en: "The **API server** offers every resource through a REST API. kubectl is one of its clients: it turns commands into `GET`, `POST`, `PUT`, `PATCH` and `DELETE` requests."
  ko: "**API 서버**(API server)는 모든 리소스를 REST API로 제공합니다. kubectl은 명령을 `GET`, `POST`, `PUT`, `PATCH`, `DELETE` 요청으로 바꿔 보내는 클라이언트입니다."
atWork:
  en: Dashboards, operators and your own scripts all use this API. To explore it with curl, run `kubectl proxy`, which authenticates for you.
  ko: 대시보드, 오퍼레이터, 자동화 스크립트가 모두 이 API를 씁니다. curl로 살펴볼 때는 인증을 대신해 주는 `kubectl proxy`를 실행합니다.
commands:
  - run: kubectl api-resources
    purpose: { en: List resources and API groups, ko: 리소스와 API 그룹 조회 }
  - run: kubectl get pods -v=6
    purpose: { en: Show the request's URL, ko: 요청 URL 확인 }
  - run: kubectl get --raw /api/v1/namespaces/default
    purpose: { en: Request a path, ko: 경로로 직접 요청 }
page:
  en: https://kubernetes.io/docs/concepts/overview/kubernetes-api/
  ko: https://kubernetes.io/ko/docs/concepts/overview/kubernetes-api/
