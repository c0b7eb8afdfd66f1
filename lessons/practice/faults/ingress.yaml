- id: ingress-service
  number: 40
  title: { en: Ingress to a missing Service, ko: 없는 서비스를 가리키는 인그레스 }
  symptoms: { notFound: unavailable }
  lesson: ingress
  reason: ingress-service
  kind: Ingress
  field: spec.rules.0.http.paths.0.backend.service.name
  becomes: "{{was}}-svc"
  look: path
  hint:
    en: "Compare the backend in `kubectl describe ingress` with `kubectl get services`."
    ko: "`kubectl describe ingress`의 백엔드를 `kubectl get services`와 비교하세요."
  cause:
    en: "The rule routed to the Service `{{wrong}}`, which does not exist. The controller responded with 503."
    ko: "규칙이 가리키는 서비스 `{{wrong}}`이(가) 없었습니다. 그래서 컨트롤러가 503으로 응답했습니다."

- id: ingress-port
  number: 41
  title: { en: Wrong Ingress port, ko: 잘못된 인그레스 포트 }
  symptoms: { notFound: unavailable }
  lesson: ingress
  reason: ingress-port
  kind: Ingress
  field: spec.rules.0.http.paths.0.backend.service.port.number
  becomes: "{{next was}}"
  look: path
  hint:
    en: "Compare the backend's port in `kubectl describe ingress` with the ports of the Service."
    ko: "`kubectl describe ingress`의 백엔드 포트를 서비스의 포트와 비교하세요."
  cause:
    en: "The rule named port {{wrong}}, and the Service has {{was}}. An Ingress uses the Service's `port`, not the pod's."
    ko: "규칙에는 {{wrong}}번 포트가 적혀 있는데 서비스의 포트는 {{was}}번입니다. 인그레스는 파드가 아니라 서비스의 `port`를 씁니다."

- id: ingress-class
  number: 42
  title: { en: Unknown Ingress class, ko: 없는 인그레스 클래스 }
  symptoms: { notFound: noSite }
  lesson: ingress
  reason: ingress-class
  kind: Ingress
  field: spec.ingressClassName
  becomes: "edge-{{suffix}}"
  look: path
  hint:
    en: "The Ingress has no address. Which controller should serve it? The lab's serves the class `nginx`, and Ingresses without a class."
    ko: "인그레스에 주소가 없습니다. 어느 컨트롤러가 맡아야 하나요? 실습 환경의 컨트롤러는 `nginx` 클래스와 클래스가 없는 인그레스를 맡습니다."
  cause:
    en: "No controller serves the class `{{wrong}}`. An Ingress is only a list of rules until one does."
    ko: "`{{wrong}}` 클래스를 맡는 컨트롤러가 없습니다. 맡는 컨트롤러가 없으면 인그레스는 규칙 목록일 뿐입니다."

- id: ingress-host
  number: 43
  title: { en: Wrong Ingress host, ko: 잘못된 인그레스 호스트 }
  lesson: ingress
  reason: ingress-no-rule
  kind: Ingress
  field: spec.rules.0.host
  becomes: "shcool-{{suffix}}.localhost"
  look: path
  hint:
    en: "The controller responds with 404 when no rule matches. Compare the request's `Host` with `kubectl get ingress`."
    ko: "맞는 규칙이 없으면 컨트롤러는 404로 응답합니다. 요청의 `Host`를 `kubectl get ingress`와 비교하세요."
  cause:
    en: "The rule was for `{{wrong}}`, and users request `{{was}}`."
    ko: "규칙은 `{{wrong}}`용인데 사용자는 `{{was}}`을(를) 요청합니다."

- id: ingress-path
  number: 44
  title: { en: Wrong Ingress path, ko: 잘못된 인그레스 경로 }
  lesson: ingress
  reason: ingress-no-rule
  kind: Ingress
  field: spec.rules.0.http.paths.0.path
  becomes: "/app{{was}}"
  look: path
  hint:
    en: "The controller responds with 404 when no rule matches. Compare the request's path with `kubectl describe ingress`."
    ko: "맞는 규칙이 없으면 컨트롤러는 404로 응답합니다. 요청의 경로를 `kubectl describe ingress`와 비교하세요."
  cause:
    en: "The rule was for paths that begin with `{{wrong}}`, and users request `{{was}}/`."
    ko: "규칙은 `{{wrong}}`(으)로 시작하는 경로용인데 사용자는 `{{was}}/`를 요청합니다."

- id: ingress-pattern
  number: 93
  title: { en: Pattern as an Ingress path, ko: 정규식으로 쓴 인그레스 경로 }
  lesson: ingress
  reason: ingress-pattern
  kind: Ingress
  field: spec.rules.0.http.paths.0.path
  becomes: "{{was}}(/|$)(.*)"
  besides: { spec.rules.0.http.paths.0.pathType: ImplementationSpecific }
  look: path
  hint:
    en: "Look at the `path` and the `pathType` of the Ingress `{{name}}`."
    ko: "인그레스 `{{name}}`의 `path`와 `pathType`을 보세요."
  cause:
    en: "Without the annotation `use-regex`, a path is not a regular expression. `{{was}}` already covers all below it."
    ko: "`use-regex` 어노테이션이 없으면 경로는 정규 표현식이 아닙니다. `{{was}}`만 적어도 그 아래의 모든 경로가 포함됩니다."
