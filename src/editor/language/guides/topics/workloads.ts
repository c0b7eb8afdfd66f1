import type { GuideTopic } from '../guide.ts';

/** Guides for Deployments and the other controllers that keep pods running. */
export const workloadsGuides: GuideTopic = {
  'apps.Deployment': {
    spec: {
      en: 'Which pods to run, how many, and how to update them. It needs `selector` and `template`.',
      ko: '어떤 파드를 몇 개 실행하고 어떻게 업데이트할지 정합니다. `selector`와 `template`이 필요합니다.',
      example: '{replicas: 3}',
    },
  },
  'apps.ReplicaSet core.ReplicationController': {
    spec: {
      en: 'Which pods to keep running, and how many. For rolling updates, use a Deployment instead.',
      ko: '어떤 파드를 몇 개 유지할지 정합니다. 롤링 업데이트가 필요하면 디플로이먼트를 쓰세요.',
      example: '{replicas: 3}',
    },
  },
  'apps.StatefulSet': {
    spec: {
      en: 'Describes pods that keep their name and storage when they are replaced. It needs `selector` and `template`.',
      ko: '교체되어도 이름과 스토리지가 유지되는 파드를 정의합니다. `selector`와 `template`이 필요합니다.',
      example: '{serviceName: db, replicas: 3}',
    },
  },
  'apps.DaemonSet': {
    spec: {
      en: 'Keeps one pod on each eligible node. It needs `selector` and `template`, and has no `replicas`.',
      ko: '조건에 맞는 노드마다 하나씩 실행할 파드를 정의합니다. `selector`와 `template`이 필요하고 `replicas`는 없습니다.',
      example: '{selector: {matchLabels: {app: agent}}}',
    },
  },
  'apps.DeploymentSpec apps.ReplicaSetSpec apps.StatefulSetSpec core.ReplicationControllerSpec': {
    replicas: {
      en: 'How many pods to keep running; the default is 1. Leave it out if a HorizontalPodAutoscaler sets the number.',
      ko: '유지할 파드의 수이며 기본값은 1입니다. HorizontalPodAutoscaler가 수를 조절한다면 생략하세요.',
      example: '3',
    },
  },
  'apps.DeploymentSpec apps.ReplicaSetSpec apps.StatefulSetSpec apps.DaemonSetSpec': {
    selector: {
      en: 'The labels by which this workload finds its pods. It must match `template.metadata.labels`, and cannot be changed later.',
      ko: '이 워크로드가 관리할 파드를 찾는 레이블 조건입니다. `template.metadata.labels`와 맞아야 하며, 만든 뒤에는 바꿀 수 없습니다.',
      example: '{matchLabels: {app: web}}',
    },
  },
  'apps.DeploymentSpec apps.StatefulSetSpec apps.DaemonSetSpec': {
    template: {
      en: 'The `metadata` and `spec` that each pod is made from; its labels must match `selector`. By default, a change here replaces the pods in a rolling update.',
      ko: '파드를 만들 때 쓸 `metadata`와 `spec`이며, 레이블이 `selector`와 맞아야 합니다. 내용을 바꾸면 기본적으로 롤링 업데이트로 파드가 교체됩니다.',
      example: '{metadata: {labels: {app: web}}}',
    },
    revisionHistoryLimit: {
      en: 'How many old revisions to keep for `kubectl rollout undo`. The default is 10; with 0 you cannot roll back.',
      ko: '`kubectl rollout undo`에 쓸 이전 리비전을 몇 개 남길지 정합니다. 기본값은 10이고, 0이면 롤백할 수 없습니다.',
      example: '5',
    },
    minReadySeconds: {
      en: 'How many seconds a new pod must stay ready before a rollout counts it as available. The default is 0.',
      ko: '새 파드가 준비 상태를 몇 초 유지해야 롤아웃에서 사용 가능한 것으로 볼지 정합니다. 기본값은 0입니다.',
      example: '10',
    },
  },
  'apps.ReplicaSetSpec core.ReplicationControllerSpec': {
    template: {
      en: 'The `metadata` and `spec` that each new pod is made from; its labels must match `selector`. A change here leaves existing pods as they are.',
      ko: '새 파드를 만들 때 쓸 `metadata`와 `spec`이며, 레이블이 `selector`와 맞아야 합니다. 내용을 바꿔도 이미 있는 파드는 그대로입니다.',
      example: '{metadata: {labels: {app: web}}}',
    },
  },
  'core.ReplicationControllerSpec': {
    selector: {
      en: 'The labels of the pods to manage, written without `matchLabels`. It must match `template.metadata.labels`, which is also the default.',
      ko: '관리할 파드의 레이블이며 `matchLabels` 없이 바로 적습니다. `template.metadata.labels`와 맞아야 하고, 생략하면 그 레이블을 씁니다.',
      example: '{app: web}',
    },
  },
  'core.PodTemplateSpec': {
    metadata: {
      en: 'The labels and annotations that each pod gets. The selectors of workloads and Services look at these labels.',
      ko: '각 파드에 붙을 레이블과 어노테이션입니다. 워크로드와 서비스의 셀렉터는 이 레이블을 봅니다.',
      example: '{labels: {app: web}}',
    },
  },
  'apps.DeploymentSpec': {
    strategy: {
      en: 'How new pods replace the old ones when `template` changes. The default is a rolling update.',
      ko: '`template`이 바뀌었을 때 기존 파드를 새 파드로 교체하는 방법입니다. 기본값은 롤링 업데이트입니다.',
      example: '{type: Recreate}',
    },
    paused: {
      en: 'While `true`, changes to `template` are not rolled out, but scaling still works. The default is `false`.',
      ko: '`true`인 동안에는 `template`을 바꿔도 롤아웃하지 않지만 파드 수는 조절할 수 있습니다. 기본값은 `false`입니다.',
      example: 'true',
    },
  },
  'apps.DeploymentStrategy': {
    type: {
      en: '`RollingUpdate`, the default, replaces a few pods at a time. `Recreate` stops all old pods first, so the app is down for a while.',
      ko: '기본값인 `RollingUpdate`는 파드를 조금씩 교체합니다. `Recreate`는 기존 파드를 모두 종료한 뒤 새로 만들므로 앱이 잠시 중단됩니다.',
      example: 'RollingUpdate',
    },
    rollingUpdate: {
      en: 'How many pods may be extra or unavailable during an update; both default to 25%. It is not allowed with `type: Recreate`.',
      ko: '업데이트 중에 파드가 얼마나 늘거나 모자라도 되는지 정하며, 기본값은 둘 다 25%입니다. `type: Recreate`와는 함께 쓸 수 없습니다.',
      example: '{maxSurge: 1, maxUnavailable: 0}',
    },
  },
  'apps.RollingUpdateDeployment': {
    maxSurge: {
      en: 'How many pods above `replicas` an update may create, as a number or a percentage (rounded up). The default is 25%; it cannot be 0 if `maxUnavailable` is 0.',
      ko: '업데이트 중에 `replicas`보다 더 만들 수 있는 파드의 수나 비율(올림)입니다. 기본값은 25%이고, `maxUnavailable`과 동시에 0일 수는 없습니다.',
      example: '1',
    },
    maxUnavailable: {
      en: 'How many of `replicas` may be unavailable during an update, as a number or a percentage (rounded down). The default is 25%; it cannot be 0 if `maxSurge` is 0.',
      ko: '업데이트 중에 `replicas`보다 모자라도 되는 파드의 수나 비율(내림)입니다. 기본값은 25%이고, `maxSurge`와 동시에 0일 수는 없습니다.',
      example: '0',
    },
  },
  'apps.StatefulSetSpec': {
    serviceName: {
      en: 'Gives each pod a DNS name such as `db-0.db`. It must match the name of a headless Service (`clusterIP: None`), which you create yourself.',
      ko: '파드마다 `db-0.db` 같은 DNS 이름을 붙여 줍니다. 따로 만든 헤드리스 서비스(`clusterIP: None`)의 이름과 같아야 합니다.',
      example: 'db',
    },
    volumeClaimTemplates: {
      en: 'Creates a PersistentVolumeClaim for each pod, which by default outlives the pod and the StatefulSet. Use its `metadata.name` in `volumeMounts`.',
      ko: '파드마다 퍼시스턴트볼륨클레임을 만들며, 기본적으로 파드나 스테이트풀셋을 지워도 PVC는 남습니다. 여기의 `metadata.name`을 `volumeMounts`에 적습니다.',
      example:
        '[{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]',
    },
    podManagementPolicy: {
      en: '`OrderedReady`, the default, creates each pod only when the one before it is ready. `Parallel` scales without waiting.',
      ko: '기본값인 `OrderedReady`는 앞 파드가 준비된 뒤에 다음 파드를 만듭니다. `Parallel`은 기다리지 않고 한꺼번에 늘리거나 줄입니다.',
      example: 'Parallel',
    },
  },
  'policy.PodDisruptionBudget': {
    spec: {
      en: 'Limits how many pods an eviction, such as by `kubectl drain`, may take away at once. It does not prevent node failures or `kubectl delete`.',
      ko: '`kubectl drain` 등으로 한 번에 축출할 수 있는 파드 수를 제한합니다. 노드 장애나 `kubectl delete`는 막지 못합니다.',
      example: '{maxUnavailable: 1}',
    },
  },
  'policy.PodDisruptionBudgetSpec': {
    maxUnavailable: {
      en: 'How many of the selected pods may be unavailable after an eviction, as a number or a percentage. Set either this or `minAvailable`.',
      ko: '축출 후 허용되는 사용 불가 파드의 최대 수나 비율입니다. `minAvailable`과 둘 중 하나만 씁니다.',
      example: '1',
    },
    minAvailable: {
      en: 'How many of the selected pods must still be available after an eviction, as a number or a percentage. Set either this or `maxUnavailable`.',
      ko: '축출 후에도 사용할 수 있어야 하는 파드의 최소 수나 비율입니다. `maxUnavailable`과 둘 중 하나만 씁니다.',
      example: '2',
    },
    selector: {
      en: "The labels of the pods to protect, usually the same as their workload's `selector`. `{}` selects all pods of the namespace.",
      ko: '보호할 파드의 레이블이며 보통 워크로드의 `selector`와 같게 적습니다. `{}`는 네임스페이스의 모든 파드를 선택합니다.',
      example: '{matchLabels: {app: web}}',
    },
  },
};
