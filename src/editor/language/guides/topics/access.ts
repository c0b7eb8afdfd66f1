import type { GuideTopic } from '../guide.ts';

/** Guides for service accounts and RBAC. */
export const accessGuides: GuideTopic = {
  'core.PodSpec': {
    serviceAccountName: {
      en: 'The ServiceAccount as which the pod calls the API server; the default is `default`. It must exist in the same namespace, or the pod is not created.',
      ko: '파드가 API 서버에 요청할 때 쓸 서비스어카운트이며 기본값은 `default`입니다. 같은 네임스페이스에 없으면 파드가 만들어지지 않습니다.',
      example: 'reader',
    },
  },
  'core.PodSpec core.ServiceAccount': {
    automountServiceAccountToken: {
      en: "Whether containers get the ServiceAccount's API token as a file; by default they do. The pod's setting overrides the ServiceAccount's.",
      ko: '서비스어카운트의 API 토큰을 컨테이너에 마운트할지 정하며, 기본적으로 마운트합니다. 파드의 설정이 서비스어카운트의 설정보다 우선합니다.',
      example: 'false',
    },
  },
  'rbac.Role rbac.ClusterRole': {
    rules: {
      en: 'What this role allows; there are no rules that deny. They take effect only when a binding gives the role to someone.',
      ko: '이 롤이 허용하는 작업이며 거부하는 규칙은 없습니다. 바인딩으로 누군가에게 부여해야 효력이 생깁니다.',
      example: '[{apiGroups: [""], resources: [pods], verbs: [get, list]}]',
    },
  },
  'rbac.PolicyRule': {
    apiGroups: {
      en: 'The API groups of `resources`, without a version. Pods and Services are in `""`, and Deployments in `apps`.',
      ko: '`resources`가 속한 API 그룹을 버전 없이 적습니다. 파드와 서비스는 `""`, 디플로이먼트는 `apps`입니다.',
      example: '["", apps]',
    },
    resources: {
      en: 'The resources to allow, by their lowercase plural names from `kubectl api-resources`. A subresource such as `pods/log` needs its own entry.',
      ko: '허용할 리소스를 `kubectl api-resources`에 나오는 소문자 복수형으로 적습니다. `pods/log` 같은 하위 리소스는 따로 적어야 합니다.',
      example: '[pods, pods/log]',
    },
    verbs: {
      en: 'The allowed actions, such as `get`, `list`, `watch`, `create`, `update`, `patch` and `delete`. `kubectl get pods` without a name needs `list`.',
      ko: '`get`, `list`, `watch`, `create`, `update`, `patch`, `delete` 등 허용할 동작입니다. 이름 없이 `kubectl get pods`를 실행하려면 `list`가 필요합니다.',
      example: '[get, list]',
    },
    resourceNames: {
      en: 'Limits the rule to the objects with these names. By default it applies to all objects of `resources`.',
      ko: '이 이름의 오브젝트에만 규칙을 적용합니다. 생략하면 `resources`의 모든 오브젝트에 적용됩니다.',
      example: '[settings]',
    },
  },
  'rbac.RoleBinding rbac.ClusterRoleBinding': {
    subjects: {
      en: 'The users, groups and ServiceAccounts that get the permissions of the role in `roleRef`.',
      ko: '`roleRef`에 적은 롤의 권한을 받을 사용자, 그룹, 서비스어카운트입니다.',
      example: '[{kind: ServiceAccount, name: reader, namespace: default}]',
    },
    roleRef: {
      en: 'The role to grant: a RoleBinding grants it in its own namespace, and a ClusterRoleBinding everywhere. To change it, delete the binding and create it again.',
      ko: '부여할 롤이며, 롤바인딩은 자기 네임스페이스에, 클러스터롤바인딩은 클러스터 전체에 적용됩니다. 바꾸려면 바인딩을 지우고 다시 만들어야 합니다.',
      example: '{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}',
    },
  },
  'rbac.RoleRef': {
    apiGroup: {
      en: 'The API group of the role. It is always `rbac.authorization.k8s.io`, which is also the default.',
      ko: '롤의 API 그룹입니다. 기본값인 `rbac.authorization.k8s.io`만 쓸 수 있습니다.',
      example: 'rbac.authorization.k8s.io',
    },
    kind: {
      en: "`Role` for a role in the binding's namespace, or `ClusterRole`. A ClusterRoleBinding takes only `ClusterRole`.",
      ko: '같은 네임스페이스의 롤이면 `Role`, 클러스터롤이면 `ClusterRole`입니다. 클러스터롤바인딩에는 `ClusterRole`만 쓸 수 있습니다.',
      example: 'ClusterRole',
    },
    name: {
      en: 'The `metadata.name` of the Role or ClusterRole. If there is no such role, the binding grants nothing.',
      ko: '부여할 롤이나 클러스터롤의 `metadata.name`입니다. 그런 롤이 없으면 아무 권한도 생기지 않습니다.',
      example: 'pod-reader',
    },
  },
  'rbac.Subject': {
    apiGroup: {
      en: '`rbac.authorization.k8s.io` for a User or Group, and `""` for a ServiceAccount. The default is the right one for `kind`.',
      ko: 'User와 Group은 `rbac.authorization.k8s.io`, ServiceAccount는 `""`입니다. 생략하면 `kind`에 맞게 채워집니다.',
      example: 'rbac.authorization.k8s.io',
    },
    kind: {
      en: 'Who gets the role: a `User`, a `Group`, or a `ServiceAccount` for pods.',
      ko: '권한을 받을 대상의 종류입니다. 사용자는 `User`, 그룹은 `Group`, 파드가 쓰는 계정은 `ServiceAccount`입니다.',
      example: 'ServiceAccount',
    },
    name: {
      en: 'The exact name of the user, group or ServiceAccount. Kubernetes does not check that it exists, so a typo gives no error.',
      ko: '사용자, 그룹, 서비스어카운트의 정확한 이름입니다. 실제로 있는지는 검사하지 않으므로 오타가 있어도 오류가 나지 않습니다.',
      example: 'reader',
    },
    namespace: {
      en: 'The namespace of the ServiceAccount; users and groups have none. A RoleBinding defaults to its own, and a ClusterRoleBinding needs it.',
      ko: '서비스어카운트가 있는 네임스페이스이며 사용자와 그룹에는 적지 않습니다. 롤바인딩에서는 생략하면 자기 네임스페이스로 보고, 클러스터롤바인딩에서는 필수입니다.',
      example: 'default',
    },
  },
};
