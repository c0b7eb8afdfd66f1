import type { GuideTopic } from '../guide.ts';

/** Guides for NetworkPolicies. */
export const networkPoliciesGuides: GuideTopic = {
  'networking.NetworkPolicy': {
    spec: {
      en: 'Which pods to isolate, and which connections they may still have. Policies add up: what one allows, another cannot deny.',
      ko: '격리할 파드와 그 파드에 허용할 연결을 정합니다. 정책은 합산되므로 한 정책이 허용한 연결을 다른 정책으로 막을 수는 없습니다.',
      example: '{podSelector: {}, policyTypes: [Ingress]}',
    },
  },
  'networking.NetworkPolicySpec': {
    podSelector: {
      en: 'The pods of its own namespace that this policy applies to, by their labels under `matchLabels`. `{}` selects all of them.',
      ko: '같은 네임스페이스에서 이 정책을 적용할 파드의 레이블을 `matchLabels` 아래에 적습니다. `{}`는 모든 파드를 선택합니다.',
      example: '{matchLabels: {app: db}}',
    },
    policyTypes: {
      en: 'The directions in which only allowed connections pass: `Ingress` (in) and `Egress` (out). The default is `Ingress`, plus `Egress` if there are `egress` rules.',
      ko: '허용한 연결만 통과시킬 방향으로, `Ingress`는 들어오는 쪽, `Egress`는 나가는 쪽입니다. 기본값은 `Ingress`이고 `egress` 규칙이 있으면 `Egress`도 추가됩니다.',
      example: '[Ingress, Egress]',
    },
    ingress: {
      en: 'The incoming connections to allow; one matching rule is enough. Without rules, this policy allows none.',
      ko: '들어오는 연결을 허용하는 규칙이며 하나만 맞으면 됩니다. 규칙이 없으면 이 정책이 허용하는 연결도 없습니다.',
      example: '[{ports: [{port: 80}]}]',
    },
    egress: {
      en: 'The outgoing connections to allow; one matching rule is enough. Allow DNS too (port 53, UDP and TCP), or the pods cannot resolve names.',
      ko: '나가는 연결을 허용하는 규칙이며 하나만 맞으면 됩니다. DNS(UDP와 TCP 53번 포트)도 허용해야 파드가 이름으로 접속할 수 있습니다.',
      example: '[{ports: [{port: 53, protocol: UDP}]}]',
    },
  },
  'networking.NetworkPolicyIngressRule': {
    from: {
      en: 'The allowed sources; by default, all. One matching `-` item is enough, but the selectors within an item must all match.',
      ko: '허용할 출발지이며 생략하면 모두 허용합니다. `-` 항목 중 하나만 맞으면 되지만 한 항목 안의 셀렉터는 모두 맞아야 합니다.',
      example: '[{podSelector: {matchLabels: {app: web}}}]',
    },
  },
  'networking.NetworkPolicyEgressRule': {
    to: {
      en: 'The allowed destinations; by default, all. One matching `-` item is enough, but the selectors within an item must all match.',
      ko: '허용할 목적지이며 생략하면 모두 허용합니다. `-` 항목 중 하나만 맞으면 되지만 한 항목 안의 셀렉터는 모두 맞아야 합니다.',
      example: '[{podSelector: {matchLabels: {app: db}}}]',
    },
  },
  'networking.NetworkPolicyIngressRule networking.NetworkPolicyEgressRule': {
    ports: {
      en: 'The destination ports that this rule allows. By default it allows all ports.',
      ko: '이 규칙이 허용하는 목적지 포트입니다. 생략하면 모든 포트를 허용합니다.',
      example: '[{port: 5432}]',
    },
  },
  'networking.NetworkPolicyPeer': {
    podSelector: {
      en: "The labels of the pods at the other end of the connection. They are in the policy's namespace, unless the same item has a `namespaceSelector`.",
      ko: '연결을 허용할 상대 파드의 레이블입니다. 같은 항목에 `namespaceSelector`가 없으면 정책과 같은 네임스페이스에서만 찾습니다.',
      example: '{matchLabels: {app: web}}',
    },
    namespaceSelector: {
      en: 'Allows the pods of namespaces with these labels; `{}` means all namespaces. To choose one by name, use the label `kubernetes.io/metadata.name`.',
      ko: '이 레이블이 붙은 네임스페이스의 파드를 허용하며 `{}`는 모든 네임스페이스입니다. 이름으로 고르려면 `kubernetes.io/metadata.name` 레이블을 씁니다.',
      example: '{matchLabels: {kubernetes.io/metadata.name: team-a}}',
    },
  },
  'networking.NetworkPolicyPort': {
    port: {
      en: "The number or name of the port on the receiving pod: a Service's `targetPort`, not its `port`. Without it, all ports of the protocol are allowed.",
      ko: '연결을 받는 파드의 포트 번호나 이름으로, 서비스의 `port`가 아니라 `targetPort`에 해당합니다. 생략하면 그 프로토콜의 모든 포트를 허용합니다.',
      example: '8080',
    },
  },
};
