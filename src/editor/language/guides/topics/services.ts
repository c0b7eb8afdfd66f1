import type { GuideTopic } from '../guide.ts';

/** Guides for Services and Ingresses. */
export const servicesGuides: GuideTopic = {
  'core.Service': {
    spec: {
      en: "Which pods get the Service's requests, on which ports, and from where it can be reached.",
      ko: '어느 포트로 받은 요청을 어떤 파드에 보낼지, 어디에서 접속할 수 있는지 정합니다.',
      example: '{selector: {app: web}, ports: [{port: 80}]}',
    },
  },
  'core.ServiceSpec': {
    selector: {
      en: "Requests go to the ready pods in this namespace that have all of these labels. It must match the pods' labels (a Deployment's `template.metadata.labels`), and has no `matchLabels`.",
      ko: '같은 네임스페이스에서 이 레이블을 모두 가진 준비된 파드로 요청을 보냅니다. 파드의 레이블(디플로이먼트의 `template.metadata.labels`)에 맞춰 `matchLabels` 없이 적습니다.',
      example: '{app: web}',
    },
    ports: {
      en: "Each entry forwards the Service's `port` to the pods' `targetPort`. With several entries, each needs a `name`.",
      ko: '서비스의 `port`로 받은 요청을 파드의 `targetPort`로 전달합니다. 항목이 여럿이면 각각 `name`이 필요합니다.',
      example: '[{port: 80, targetPort: 8080}]',
    },
    type: {
      en: '`ClusterIP`, the default, is reachable only inside the cluster; `NodePort` adds a port on every node, and `LoadBalancer` an external address too. `ExternalName` is only a DNS alias.',
      ko: '기본값인 `ClusterIP`는 클러스터 안에서만 접속할 수 있고, `NodePort`는 모든 노드의 포트를, `LoadBalancer`는 외부 주소까지 열어 줍니다. `ExternalName`은 DNS 별칭만 만듭니다.',
      example: 'NodePort',
    },
    clusterIP: {
      en: "The Service's address inside the cluster, which is assigned by default and cannot be changed. `None` makes it headless: DNS then returns the pods' addresses.",
      ko: '클러스터 안에서 쓰는 서비스의 주소로, 생략하면 자동 할당되며 나중에 바꿀 수 없습니다. `None`이면 헤드리스 서비스가 되어 DNS가 파드의 주소를 알려 줍니다.',
      example: 'None',
    },
    externalName: {
      en: 'The DNS name for which this Service is an alias, without a scheme or port. It needs `type: ExternalName`.',
      ko: '이 서비스가 별칭으로 가리킬 DNS 이름이며 프로토콜이나 포트 없이 적습니다. `type: ExternalName`이 필요합니다.',
      example: 'db.example.com',
    },
  },
  'core.ServicePort': {
    port: {
      en: "The port of the **Service**, which clients call, as in `web:80`. Requests go on to the pod's `targetPort` (its `containerPort`), while `nodePort` is the way in from outside the cluster.",
      ko: '`web:80`처럼 클라이언트가 접속하는 **서비스**의 포트입니다. 받은 요청은 `targetPort`(파드의 `containerPort`)로 전달되며, 클러스터 밖에서 노드로 접속할 때는 `nodePort`를 씁니다.',
      example: '80',
    },
    targetPort: {
      en: "The port of the **pod** that gets the requests sent to the Service's `port` or a node's `nodePort`; the default is the same as `port`. It must be where the app listens: the number or name of its `containerPort`.",
      ko: '서비스의 `port`나 노드의 `nodePort`로 들어온 요청을 전달할 **파드**의 포트이며, 생략하면 `port`와 같습니다. 앱이 실제로 요청을 받는 포트(`containerPort`)의 번호나 이름을 적어야 합니다.',
      example: '8080',
    },
    nodePort: {
      en: "The port on every **node** for clients outside the cluster; like the Service's `port`, it leads to `targetPort` (the pod's `containerPort`). It needs the type `NodePort` or `LoadBalancer`, and defaults to a free port in 30000–32767.",
      ko: '클러스터 밖에서 접속하도록 모든 **노드**에 여는 포트이며, 서비스의 `port`처럼 `targetPort`(파드의 `containerPort`)로 이어집니다. `NodePort`나 `LoadBalancer` 타입에서만 쓰고, 생략하면 30000–32767 중 빈 포트가 할당됩니다.',
      example: '30080',
    },
    name: {
      en: 'The name of this port, which an Ingress can use instead of the number. If the Service has several ports, each needs its own.',
      ko: '인그레스에서 번호 대신 쓸 수 있는 포트 이름입니다. 서비스의 포트가 여럿이면 서로 다른 이름을 꼭 붙여야 합니다.',
      example: 'http',
    },
  },
  'networking.Ingress': {
    spec: {
      en: 'Routes HTTP requests to Services by host and path. It works only if an ingress controller runs in the cluster.',
      ko: 'HTTP 요청을 호스트와 경로에 따라 서비스로 보냅니다. 클러스터에 인그레스 컨트롤러가 있어야 동작합니다.',
      example: '{ingressClassName: nginx}',
    },
  },
  'networking.IngressSpec': {
    defaultBackend: {
      en: 'The Service for requests that match no rule.',
      ko: '어느 규칙에도 맞지 않는 요청을 받을 서비스입니다.',
      example: '{service: {name: web, port: {number: 80}}}',
    },
    ingressClassName: {
      en: 'Chooses the ingress controller, by a name from `kubectl get ingressclass`. Without it the default class is used, if there is one.',
      ko: '이 인그레스를 처리할 컨트롤러를 `kubectl get ingressclass`에 나오는 이름으로 지정합니다. 생략하면 기본 클래스가 있는 경우 그 클래스를 씁니다.',
      example: 'nginx',
    },
    rules: {
      en: 'For each `host`, the paths under `http` and the Services that they lead to. A request that matches no rule goes to the default backend, which usually answers 404.',
      ko: '`host`별로 어느 경로를 어느 서비스로 보낼지 `http` 아래에 적습니다. 맞는 규칙이 없는 요청은 기본 백엔드로 가서 보통 404 응답을 받습니다.',
      example: '[{host: shop.example.com}]',
    },
    tls: {
      en: 'Serves HTTPS with the certificate in a Secret of the same namespace. `hosts` must match the certificate and the `host` of the rules.',
      ko: '같은 네임스페이스의 시크릿에 담긴 인증서로 HTTPS를 제공합니다. `hosts`는 인증서의 이름, 규칙의 `host`와 맞아야 합니다.',
      example: '[{hosts: [shop.example.com], secretName: shop-tls}]',
    },
  },
  'networking.IngressRule': {
    host: {
      en: "The domain name that the request's `Host` header must match; ports and IP addresses are not allowed. Without it, the rule applies to any host.",
      ko: '요청의 `Host` 헤더와 비교할 도메인 이름이며 포트나 IP 주소는 쓸 수 없습니다. 생략하면 모든 호스트에 적용됩니다.',
      example: 'shop.example.com',
    },
    http: {
      en: 'Holds the `paths` of this rule. Write it in the same list item as `host`: with a `-` of its own, it applies to any host.',
      ko: '이 규칙의 `paths`를 담습니다. 앞에 `-`를 따로 붙이면 모든 호스트에 적용되므로 `host`와 같은 항목에 적으세요.',
      example: '{paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}',
    },
  },
  'networking.HTTPIngressRuleValue': {
    paths: {
      en: 'The URL paths, each with the Service that gets its requests. If several match, the longest wins.',
      ko: 'URL 경로와 그 요청을 받을 서비스의 목록입니다. 여러 경로가 맞으면 가장 긴 경로가 우선합니다.',
      example: '[{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]',
    },
  },
  'networking.HTTPIngressPath': {
    path: {
      en: 'The URL path to match, beginning with `/`. By default the app gets the whole path, so it must serve that path too.',
      ko: '요청과 비교할 URL 경로이며 `/`로 시작합니다. 기본적으로 경로가 그대로 전달되므로 앱도 그 경로에 응답해야 합니다.',
      example: '/api',
    },
    pathType: {
      en: 'With `Prefix`, `/api` also matches `/api/users`, but not `/apis`; with `Exact`, only `/api`. There is no default.',
      ko: '`Prefix`이면 `/api`가 `/api/users`에도 맞지만 `/apis`에는 맞지 않고, `Exact`이면 `/api`에만 맞습니다. 기본값이 없으므로 꼭 적어야 합니다.',
      example: 'Prefix',
    },
    backend: {
      en: 'Where the requests for this path go: usually a Service and one of its ports.',
      ko: '이 경로의 요청을 보낼 곳이며, 보통 서비스와 그 포트를 적습니다.',
      example: '{service: {name: web, port: {number: 80}}}',
    },
  },
  'networking.IngressBackend': {
    service: {
      en: 'The Service that gets the requests. It must be in the same namespace as the Ingress.',
      ko: '요청을 받을 서비스입니다. 인그레스와 같은 네임스페이스에 있어야 합니다.',
      example: '{name: web, port: {number: 80}}',
    },
  },
  'networking.IngressServiceBackend': {
    name: {
      en: "The Service to send requests to. It must match the `metadata.name` of one in the Ingress's namespace.",
      ko: '요청을 보낼 서비스입니다. 인그레스와 같은 네임스페이스에 있는 서비스의 `metadata.name`을 적습니다.',
      example: 'web',
    },
    port: {
      en: "Which of the Service's `ports` to use. Give either its `number` or its `name`.",
      ko: '서비스의 `ports` 중 어느 것을 쓸지 정합니다. `number`와 `name` 중 하나만 적습니다.',
      example: '{number: 80}',
    },
  },
  'networking.ServiceBackendPort': {
    number: {
      en: "The port to send requests to. It must match the Service's `port`, not its `targetPort` or `nodePort`.",
      ko: '요청을 보낼 포트 번호입니다. 서비스의 `targetPort`나 `nodePort`가 아니라 `port`와 같아야 합니다.',
      example: '80',
    },
    name: {
      en: "The port to send requests to, by a `name` in the Service's `ports`. Set either this or `number`.",
      ko: '요청을 보낼 포트를 서비스의 `ports`에 있는 `name`으로 지정합니다. `number`와 둘 중 하나만 씁니다.',
      example: 'http',
    },
  },
  'networking.IngressClass': {
    spec: {
      en: 'Names the controller that serves the Ingresses of this class. It does not install the controller.',
      ko: '이 클래스의 인그레스를 처리할 컨트롤러를 지정합니다. 컨트롤러는 따로 설치해야 합니다.',
      example: '{controller: k8s.io/ingress-nginx}',
    },
  },
  'networking.IngressClassSpec': {
    controller: {
      en: 'The identifier of the ingress controller. It must match the one that the controller looks for, and cannot be changed later.',
      ko: '인그레스 컨트롤러의 식별자입니다. 컨트롤러에 설정된 값과 같아야 하며, 만든 뒤에는 바꿀 수 없습니다.',
      example: 'k8s.io/ingress-nginx',
    },
  },
};
