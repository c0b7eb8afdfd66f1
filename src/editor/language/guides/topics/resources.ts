import type { GuideTopic } from '../guide.ts';

/** Guides for requests, limits, quotas and autoscaling. */
export const resourcesGuides: GuideTopic = {
  'core.Container': {
    resources: {
      en: 'The CPU and memory that the container reserves (`requests`) and may use at most (`limits`). By default it has neither, unless a LimitRange sets them.',
      ko: '컨테이너가 예약할 CPU와 메모리(`requests`), 그리고 사용 제한(`limits`)입니다. 생략하면 리밋레인지가 채워 주지 않는 한 예약도 제한도 없습니다.',
      example: '{requests: {cpu: 100m}, limits: {memory: 128Mi}}',
    },
  },
  'core.ResourceRequirements': {
    requests: {
      en: 'What the scheduler reserves on a node; if no node has that much left, the pod stays Pending. It cannot exceed `limits`, and a container with only a limit requests that much.',
      ko: '스케줄러가 노드에 예약하는 양이며, 이만큼 남은 노드가 없으면 파드는 Pending 상태로 기다립니다. `limits`보다 클 수 없고, 컨테이너에 제한만 적으면 요청도 같은 값이 됩니다.',
      example: '{cpu: 100m, memory: 64Mi}',
    },
    limits: {
      en: 'The most that may be used: more CPU is throttled, and more memory ends in OOMKilled. It must be at least `requests`; by default there is no limit.',
      ko: '사용 제한으로, CPU는 넘으려 하면 느려지고 메모리는 넘으면 OOMKilled로 종료됩니다. `requests` 이상이어야 하며 기본적으로는 제한이 없습니다.',
      example: '{cpu: 500m, memory: 128Mi}',
    },
  },
  'core.ResourceQuota': {
    spec: {
      en: 'Limits what the whole namespace may use. New objects above the quota are refused, while existing ones stay.',
      ko: '네임스페이스 전체의 사용량을 제한합니다. 쿼터를 넘는 새 오브젝트는 거부되지만 이미 있는 것은 그대로입니다.',
      example: '{hard: {pods: "10"}}',
    },
  },
  'core.ResourceQuotaSpec': {
    hard: {
      en: 'The highest totals of resources and objects in the namespace. With a quota on CPU or memory, each new pod must have that request or limit.',
      ko: '네임스페이스에서 쓸 수 있는 리소스 합계와 오브젝트 수의 상한입니다. CPU나 메모리를 제한하면 새 파드마다 해당 요청이나 제한이 있어야 합니다.',
      example: '{pods: "10", requests.cpu: "2"}',
    },
  },
  'core.LimitRange': {
    spec: {
      en: 'Defaults and bounds for the resources of each container, pod or claim in the namespace. Existing pods stay as they are.',
      ko: '네임스페이스의 컨테이너, 파드, PVC 각각에 적용할 리소스 기본값과 범위입니다. 이미 있는 파드는 바뀌지 않습니다.',
      example: '{limits: [{type: Container, max: {memory: 1Gi}}]}',
    },
  },
  'core.LimitRangeSpec': {
    limits: {
      en: 'The defaults and bounds, with one entry for each `type`.',
      ko: '리소스의 기본값과 허용 범위를 `type`마다 한 항목씩 적습니다.',
      example: '[{type: Container, default: {memory: 128Mi}}]',
    },
  },
  'core.LimitRangeItem': {
    type: {
      en: 'What this entry applies to: `Container`, `Pod` or `PersistentVolumeClaim`. Defaults work only for `Container`.',
      ko: '이 항목의 적용 대상으로 `Container`, `Pod`, `PersistentVolumeClaim` 중 하나입니다. 기본값은 `Container`에만 채워 줄 수 있습니다.',
      example: 'Container',
    },
    max: {
      en: 'The most that one container, pod or claim may ask for. The API server refuses one that asks for more.',
      ko: '컨테이너, 파드, PVC 하나에 지정할 수 있는 최댓값입니다. 넘으면 API 서버가 생성을 거부합니다.',
      example: '{memory: 1Gi}',
    },
    default: {
      en: 'The `limits` for a container that sets none. It cannot exceed `max`, which is also its default.',
      ko: '제한을 적지 않은 컨테이너에 채워 줄 `limits`입니다. `max`보다 클 수 없고, 생략하면 `max`와 같습니다.',
      example: '{memory: 128Mi}',
    },
    defaultRequest: {
      en: 'The `requests` for a container that sets neither a request nor a limit. It cannot exceed `default`, and equals it if left out.',
      ko: '요청도 제한도 적지 않은 컨테이너에 채워 줄 `requests`입니다. `default`보다 클 수 없고, 생략하면 `default`와 같습니다.',
      example: '{memory: 64Mi}',
    },
  },
  'autoscaling.HorizontalPodAutoscaler': {
    spec: {
      en: 'Which workload to scale, within which bounds, and by which metric. It needs `scaleTargetRef` and `maxReplicas`.',
      ko: '어느 워크로드의 파드 수를 어떤 메트릭에 따라 어느 범위에서 조절할지 정합니다. `scaleTargetRef`와 `maxReplicas`가 필요합니다.',
      example: '{minReplicas: 2, maxReplicas: 10}',
    },
  },
  'autoscaling.HorizontalPodAutoscalerSpec': {
    scaleTargetRef: {
      en: 'The workload whose `replicas` the autoscaler sets. It must be in the same namespace, and cannot be a DaemonSet.',
      ko: '`replicas`를 자동으로 조절할 워크로드입니다. 같은 네임스페이스에 있어야 하며 데몬셋은 지정할 수 없습니다.',
      example: '{apiVersion: apps/v1, kind: Deployment, name: web}',
    },
    minReplicas: {
      en: 'The fewest pods to keep, however low the load is. The default is 1.',
      ko: '부하가 낮아도 유지할 최소 파드 수입니다. 기본값은 1입니다.',
      example: '2',
    },
    maxReplicas: {
      en: 'The most pods to run, however high the load is. It must be at least `minReplicas`.',
      ko: '부하가 높을 때 늘릴 수 있는 최대 파드 수입니다. `minReplicas` 이상이어야 합니다.',
      example: '10',
    },
    targetCPUUtilizationPercentage: {
      en: 'The average CPU use to aim at, in percent of the requests. `autoscaling/v2` has `metrics` in its place.',
      ko: '목표로 삼을 평균 CPU 사용률이며, 요청 대비 백분율입니다. `autoscaling/v2`에서는 대신 `metrics`를 씁니다.',
      example: '50',
    },
    metrics: {
      en: 'The metrics to scale by; the one that needs the most pods wins. The default is an average CPU use of 80% of the requests.',
      ko: '파드 수를 정하는 메트릭이며, 여럿이면 파드가 가장 많이 필요한 쪽을 따릅니다. 기본값은 요청 대비 평균 CPU 사용률 80%입니다.',
      example: '[{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]',
    },
  },
  'autoscaling.CrossVersionObjectReference': {
    apiVersion: {
      en: 'The `apiVersion` of the object that this refers to, as in its manifest.',
      ko: '대상 오브젝트의 매니페스트에 적힌 `apiVersion`입니다.',
      example: 'apps/v1',
    },
    kind: {
      en: 'The `kind` of the object that this refers to; case matters.',
      ko: '대상 오브젝트의 `kind`이며 대소문자를 구분합니다.',
      example: 'Deployment',
    },
    name: {
      en: "The `metadata.name` of the object that this refers to, in the autoscaler's namespace.",
      ko: '오토스케일러와 같은 네임스페이스에 있는 대상 오브젝트의 `metadata.name`입니다.',
      example: 'web',
    },
  },
  'autoscaling.MetricSpec': {
    type: {
      en: "Where the metric comes from; `Resource` is the pods' CPU or memory. The field beside it must match: `resource` for `Resource`.",
      ko: '메트릭의 종류이며 `Resource`는 파드의 CPU나 메모리입니다. `Resource`에는 `resource`처럼 종류에 맞는 필드를 함께 적어야 합니다.',
      example: 'Resource',
    },
    resource: {
      en: "Scales by the pods' CPU or memory use. It needs `type: Resource`, and a metrics server in the cluster.",
      ko: '파드의 CPU나 메모리 사용량에 따라 파드 수를 조절합니다. `type: Resource`와 함께 쓰며 클러스터에 메트릭 서버가 있어야 합니다.',
      example: '{name: cpu, target: {type: Utilization, averageUtilization: 50}}',
    },
  },
  'autoscaling.ResourceMetricSource': {
    name: {
      en: 'The resource to measure: `cpu` or `memory`.',
      ko: '측정할 리소스로 `cpu`나 `memory`를 적습니다.',
      example: 'cpu',
    },
    target: {
      en: 'The average use per pod to aim for. Above it pods are added, and below it they are removed.',
      ko: '목표로 삼을 파드당 평균 사용량입니다. 이보다 높으면 파드를 늘리고 낮으면 줄입니다.',
      example: '{type: Utilization, averageUtilization: 50}',
    },
  },
  'autoscaling.MetricTarget': {
    type: {
      en: '`Utilization` is a percentage of the requests, `AverageValue` an amount per pod, and `Value` the metric itself. Set `averageUtilization`, `averageValue` or `value` to match.',
      ko: '`Utilization`은 요청 대비 비율, `AverageValue`는 파드당 평균값, `Value`는 메트릭 값 자체를 목표로 합니다. 각각 `averageUtilization`, `averageValue`, `value`와 함께 씁니다.',
      example: 'Utilization',
    },
    averageUtilization: {
      en: "The average use to aim for, in percent of the pods' `requests`. It works only if the containers request this resource.",
      ko: '파드의 `requests` 대비 목표 평균 사용률(%)입니다. 컨테이너에 해당 리소스의 요청이 있어야 동작합니다.',
      example: '50',
    },
  },
};
