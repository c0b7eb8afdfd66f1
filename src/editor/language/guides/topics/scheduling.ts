import type { GuideTopic } from '../guide.ts';

/** Guides for the fields that decide on which node a pod runs. */
export const schedulingGuides: GuideTopic = {
  'core.PodSpec': {
    nodeSelector: {
      en: 'The pod is scheduled only on a node that has all of these labels. If there is none, it stays Pending.',
      ko: '이 레이블을 모두 가진 노드에만 파드를 배치합니다. 그런 노드가 없으면 Pending 상태로 기다립니다.',
      example: '{disk: ssd}',
    },
    nodeName: {
      en: 'Puts the pod on this node without the scheduler; it must match a name from `kubectl get nodes`. Usually you leave it out, and the scheduler fills it in.',
      ko: '스케줄러를 거치지 않고 이 노드에 배치하며, `kubectl get nodes`에 나오는 이름이어야 합니다. 보통은 생략해서 스케줄러가 채우게 합니다.',
      example: 'node-1',
    },
    schedulerName: {
      en: 'The scheduler that places the pod; the default is `default-scheduler`. If none with this name runs, the pod stays Pending.',
      ko: '파드를 배치할 스케줄러이며 기본값은 `default-scheduler`입니다. 이 이름의 스케줄러가 없으면 파드는 Pending 상태로 남습니다.',
      example: 'default-scheduler',
    },
    schedulingGates: {
      en: 'The pod is not scheduled until all of these gates are removed. You cannot add one to an existing pod.',
      ko: '이 게이트를 모두 지울 때까지 파드를 스케줄링하지 않습니다. 이미 만든 파드에는 추가할 수 없습니다.',
      example: '[{name: example.com/approval}]',
    },
    tolerations: {
      en: 'Lets the pod run on nodes with matching taints. It does not send the pod there; `nodeSelector` does that.',
      ko: '일치하는 테인트가 있는 노드에서도 파드를 실행할 수 있게 합니다. 꼭 그 노드에 배치하려면 `nodeSelector`도 필요합니다.',
      example: '[{key: dedicated, operator: Exists}]',
    },
    affinity: {
      en: 'Places the pod by the labels of nodes (`nodeAffinity`), near other pods (`podAffinity`) or away from them (`podAntiAffinity`). Each rule is either required or preferred.',
      ko: '노드의 레이블에 따라(`nodeAffinity`), 다른 파드 가까이에(`podAffinity`), 또는 다른 파드를 피해(`podAntiAffinity`) 배치합니다. 규칙은 필수 조건과 선호 조건으로 나뉩니다.',
      example:
        '{podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}',
    },
  },
  'core.PodSchedulingGate': {
    name: {
      en: 'A name of your choice that says what the pod waits for. It must be unique in the pod.',
      ko: '파드가 무엇을 기다리는지 나타내는 이름으로, 자유롭게 정합니다. 파드 안에서 겹치면 안 됩니다.',
      example: 'example.com/approval',
    },
  },
  'core.Toleration': {
    key: {
      en: 'The key of the taint to tolerate. Without a key, `operator` must be `Exists`, and all keys match.',
      ko: '허용할 테인트의 키입니다. 생략하려면 `operator`가 `Exists`여야 하며, 이때는 모든 키와 일치합니다.',
      example: 'dedicated',
    },
    operator: {
      en: "With `Equal`, the default, `value` must match the taint's value. With `Exists`, any value matches, and you leave `value` out.",
      ko: '기본값인 `Equal`은 `value`까지 테인트와 같아야 합니다. `Exists`는 값을 따지지 않으므로 `value`를 적지 않습니다.',
      example: 'Exists',
    },
    value: {
      en: 'The value that the taint must have. Leave it out with `operator: Exists`.',
      ko: '허용할 테인트의 값입니다. `operator: Exists`에서는 생략해야 합니다.',
      example: 'gpu',
    },
    effect: {
      en: "The effect to tolerate, which must match the taint's; by default, all match. `NoSchedule` keeps new pods away, and `NoExecute` also evicts running ones.",
      ko: '허용할 테인트의 효과이며 생략하면 모든 효과와 일치합니다. `NoSchedule` 테인트는 새 파드를 막고, `NoExecute` 테인트는 실행 중인 파드도 축출합니다.',
      example: 'NoSchedule',
    },
    tolerationSeconds: {
      en: 'How many seconds the pod may stay after the node gets the taint; it needs `effect: NoExecute`. Without it, this taint never evicts the pod.',
      ko: '노드에 테인트가 생긴 뒤 파드가 머물 수 있는 시간(초)이며 `effect: NoExecute`가 필요합니다. 생략하면 이 테인트로는 축출되지 않습니다.',
      example: '60',
    },
  },
  'core.Affinity': {
    nodeAffinity: {
      en: 'Chooses nodes by their labels. Unlike `nodeSelector`, it can express alternatives and preferences.',
      ko: '레이블로 노드를 고릅니다. `nodeSelector`와 달리 "여럿 중 하나"나 선호 조건도 표현할 수 있습니다.',
      example:
        '{requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: gpu, operator: Exists}]}]}}',
    },
    podAffinity: {
      en: 'Puts the pod on the same node, or in the same zone, as pods with certain labels.',
      ko: '특정 레이블을 가진 파드와 같은 노드나 영역에 이 파드를 배치합니다.',
      example:
        '{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}',
    },
    podAntiAffinity: {
      en: "Keeps the pod off the nodes or zones that have pods with certain labels. With the pod's own labels, it spreads the replicas.",
      ko: '특정 레이블을 가진 파드가 있는 노드나 영역을 피합니다. 자신의 레이블을 적으면 레플리카가 분산됩니다.',
      example:
        '{requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}',
    },
  },
  'core.NodeAffinity': {
    requiredDuringSchedulingIgnoredDuringExecution: {
      en: "Conditions that a node must meet, or the pod stays Pending. A running pod stays even if its node's labels change.",
      ko: '노드가 반드시 만족해야 하는 조건이며, 맞는 노드가 없으면 파드는 Pending 상태로 기다립니다. 실행 중인 파드는 노드의 레이블이 바뀌어도 그대로 둡니다.',
      example: '{nodeSelectorTerms: [{matchExpressions: [{key: gpu, operator: Exists}]}]}',
    },
    preferredDuringSchedulingIgnoredDuringExecution: {
      en: 'Gives a higher score to the nodes that meet these conditions. The pod can still run on another node.',
      ko: '조건에 맞는 노드에 점수를 더 줍니다. 선호일 뿐이므로 다른 노드에 배치될 수도 있습니다.',
      example: '[{weight: 50, preference: {matchExpressions: [{key: gpu, operator: Exists}]}}]',
    },
  },
  'core.NodeSelector': {
    nodeSelectorTerms: {
      en: 'Alternative sets of conditions. A node must meet at least one of them.',
      ko: '노드를 고르는 조건 묶음의 목록입니다. 이 중 하나만 만족하면 됩니다.',
      example: '[{matchExpressions: [{key: gpu, operator: Exists}]}]',
    },
  },
  'core.NodeSelectorTerm': {
    matchExpressions: {
      en: "Conditions on a node's labels. A node must meet all of them.",
      ko: '노드의 레이블에 대한 조건입니다. 모든 조건을 만족해야 합니다.',
      example: '[{key: disk, operator: In, values: [ssd]}]',
    },
  },
  'core.NodeSelectorRequirement': {
    key: {
      en: 'The key of the node label to test, as in `kubectl get nodes --show-labels`. Under `matchFields`, it is `metadata.name`.',
      ko: '검사할 노드 레이블의 키이며 `kubectl get nodes --show-labels`로 확인합니다. `matchFields` 아래에서는 `metadata.name`을 적습니다.',
      example: 'disk',
    },
    operator: {
      en: '`In` and `NotIn` compare with `values`, and `Exists` and `DoesNotExist` test only the key. `Gt` and `Lt` compare integers.',
      ko: '`In`과 `NotIn`은 `values`와 비교하고, `Exists`와 `DoesNotExist`는 키가 있는지만 봅니다. `Gt`와 `Lt`는 정수의 크기를 비교합니다.',
      example: 'In',
    },
    values: {
      en: 'The values to compare with: at least one for `In` and `NotIn`, and one quoted integer for `Gt` and `Lt`. Leave it out with the other operators.',
      ko: '비교할 값으로, `In`과 `NotIn`에는 하나 이상, `Gt`와 `Lt`에는 따옴표로 감싼 정수 하나를 적습니다. 다른 연산자에서는 생략합니다.',
      example: '[ssd]',
    },
  },
  'core.PreferredSchedulingTerm core.WeightedPodAffinityTerm': {
    weight: {
      en: 'How much this preference counts against the others, from 1 to 100. Even 100 is no guarantee.',
      ko: '이 선호 조건의 가중치이며 1부터 100까지 씁니다. 100이어도 반드시 지켜지는 것은 아닙니다.',
      example: '50',
    },
  },
  'core.PreferredSchedulingTerm': {
    preference: {
      en: 'The conditions that a node must meet to get `weight` added to its score.',
      ko: '선호하는 노드의 조건입니다. 만족하는 노드는 `weight`에 따라 점수를 더 받습니다.',
      example: '{matchExpressions: [{key: gpu, operator: Exists}]}',
    },
  },
  'core.PodAffinity': {
    requiredDuringSchedulingIgnoredDuringExecution: {
      en: 'The pod is scheduled only on a node or in a zone that has the selected pods. Once it runs, it stays even if they leave.',
      ko: '선택한 파드가 있는 노드나 영역에만 배치합니다. 일단 배치되면 그 파드가 사라져도 계속 실행됩니다.',
      example: '[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]',
    },
  },
  'core.PodAntiAffinity': {
    requiredDuringSchedulingIgnoredDuringExecution: {
      en: 'The pod is never scheduled on a node or in a zone that has the selected pods. If no other node is left, it stays Pending.',
      ko: '선택한 파드가 있는 노드나 영역에는 배치하지 않습니다. 남는 노드가 없으면 Pending 상태로 기다립니다.',
      example: '[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]',
    },
    preferredDuringSchedulingIgnoredDuringExecution: {
      en: 'Avoids the nodes or zones that have the selected pods, where possible. The pod can still be scheduled there.',
      ko: '선택한 파드가 있는 노드나 영역을 되도록 피합니다. 선호일 뿐이므로 함께 배치될 수도 있습니다.',
      example:
        '[{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}}]',
    },
  },
  'core.WeightedPodAffinityTerm': {
    podAffinityTerm: {
      en: 'Which pods this preference is about, and what counts as the same place. It needs `topologyKey`.',
      ko: '어떤 파드를 기준으로 삼고, 어디까지를 같은 위치로 볼지 정합니다. `topologyKey`가 필요합니다.',
      example: '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}',
    },
  },
  'core.PodAffinityTerm': {
    topologyKey: {
      en: 'Nodes with the same value of this label count as one place. `kubernetes.io/hostname` means the same node, and `topology.kubernetes.io/zone` the same zone.',
      ko: '이 레이블의 값이 같은 노드를 같은 위치로 봅니다. `kubernetes.io/hostname`은 노드 단위, `topology.kubernetes.io/zone`은 영역 단위입니다.',
      example: 'kubernetes.io/hostname',
    },
    labelSelector: {
      en: 'The labels of the pods to be near or to avoid. By default, only pods in the same namespace count.',
      ko: '가까이 두거나 피할 파드의 레이블입니다. 기본적으로 같은 네임스페이스의 파드만 봅니다.',
      example: '{matchLabels: {app: web}}',
    },
  },
  'core.Node': {
    spec: {
      en: "The node's settings, such as its taints and whether it takes new pods.",
      ko: '테인트나 새 파드를 받을지 여부 같은 노드의 설정입니다.',
      example: '{unschedulable: true}',
    },
  },
  'core.NodeSpec': {
    unschedulable: {
      en: 'With `true`, as set by `kubectl cordon`, the node keeps its pods but gets no new ones, except those of DaemonSets. The default is `false`.',
      ko: '`true`이면 기존 파드는 그대로 두고 데몬셋 외의 새 파드는 배치하지 않습니다. 기본값은 `false`이며 `kubectl cordon`이 이 값을 바꿉니다.',
      example: 'true',
    },
  },
};
