- id: choose-node-by-label
  number: 61
  lesson: scheduler
  step: pending
  teaches: [kubectl label node, nodeSelector]
  minutes: 3
  values: { name: &names [web, front, pages, gallery], value: [ssd, nvme, fast] }
  nodeLabels: ["disk-{{suffix}}"]
  start: [{ make: "Deployment {{name}}", spec.replicas: 2 }]
  title: { en: Schedule by node label, ko: 노드 레이블로 스케줄링하기 }
  text:
    en: "Give the label `disk-{{suffix}}={{value}}` to one node of your choice. The pods of the Deployment `{{name}}` may run only on nodes with this label."
    ko: "노드 하나를 골라 레이블 `disk-{{suffix}}={{value}}`을(를) 붙이세요. 디플로이먼트 `{{name}}`의 파드는 이 레이블이 있는 노드에서만 실행되어야 합니다."
  checks:
    - { id: label, cel: size(objects) == 1, of: "nodes -l disk-{{suffix}}={{value}}", text: { en: One node has the label, ko: 노드 하나에 레이블이 있습니다 } }
    - id: spec
      cel: >-
        [object.spec.template.spec].all(p, p.nodeSelector['disk-{{suffix}}'] == '{{value}}'
        || p.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.all(t,
        t.matchExpressions.exists(e, e.key == 'disk-{{suffix}}' && e.operator == 'In' && e.values == ['{{value}}'])))
      of: deployments.apps/{{name}}
      text: { en: The template demands it, ko: 템플릿이 그 레이블을 요구합니다 }
      unmet: { en: "The template allows nodes without this label.", ko: "템플릿이 이 레이블이 없는 노드도 허용합니다." }
    - &rolledOut
      id: ready
      after: spec
      cel: >-
        object.status.observedGeneration == object.metadata.generation && [object.status.replicas,
        object.status.updatedReplicas, object.status.readyReplicas].all(n, n == object.spec.replicas)
      of: deployments.apps/{{name}}
      text: { en: All pods are up to date and ready, ko: 모든 파드가 최신이고 준비되었습니다 }
      unmet: { en: "Some pods are missing, old or not ready. See kubectl get pods.", ko: "파드가 모자라거나, 예전 것이거나, 준비되지 않았습니다. kubectl get pods로 확인하세요." }
  hints:
    - { en: "`kubectl label` works for nodes too.", ko: "`kubectl label`은 노드에도 쓸 수 있습니다." }
    - { en: "The shortest way is `nodeSelector` in the pod's spec.", ko: "가장 짧은 방법은 파드 명세의 `nodeSelector`입니다." }
  result:
    en: The label counts only when a pod is scheduled. Removing it moves no pod.
    ko: 레이블은 파드를 배치할 때만 봅니다. 나중에 떼어도 파드는 옮겨 가지 않습니다.
  solution:
    - &label kubectl label node node-2 disk-{{suffix}}={{value}}
    - { edit: "deployment {{name}}", set: { pod.nodeSelector: { "disk-{{suffix}}": "{{value}}" } } }
  otherSolution:
    - kubectl label node node-3 disk-{{suffix}}={{value}}
    - edit: deployment {{name}}
      set:
        pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchExpressions: [{ key: "disk-{{suffix}}", operator: In, values: ["{{value}}"] }]
  shortCut: [*label, { edit: "deployment {{name}}", set: { pod.nodeName: node-2 } }]

- id: never-together
  number: 62
  lesson: scheduler
  step: apart
  teaches: [podAntiAffinity, topologyKey]
  minutes: 5
  values: { name: *names }
  start: [{ make: "Deployment {{name}}", spec.replicas: 2, spec.strategy.type: Recreate }]
  title: { en: Never on the same node, ko: 같은 노드에는 두지 않기 }
  text:
    en: "Two pods of the Deployment `{{name}}` must never share a node, however many replicas it gets. Make this a rule for the scheduler."
    ko: "레플리카가 몇 개로 늘어나든 디플로이먼트 `{{name}}`의 파드 둘이 한 노드에 있어서는 안 됩니다. 이를 스케줄러가 지킬 규칙으로 만드세요."
  checks:
    - id: spec
      cel: >-
        object.spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.exists(t,
        t.topologyKey == 'kubernetes.io/hostname' && (has(t.namespaceSelector) || '{{namespace}}' in t.?namespaces.orValue(['{{namespace}}']))
        && [object.spec.template.metadata.labels].all(own,
        t.labelSelector.?matchLabels.orValue({}).all(key, own[key] == t.labelSelector.matchLabels[key])
        && t.labelSelector.?matchExpressions.orValue([]).all(e, e.operator == 'Exists' ? e.key in own : e.operator == 'In' && own[e.key] in e.values)))
      of: deployments.apps/{{name}}
      text: { en: A strict rule keeps its pods apart, ko: 반드시 지켜야 하는 규칙이 파드를 떼어 놓습니다 }
      unmet: { en: "No strict rule keeps a pod off a node that has another pod of {{name}}.", ko: "{{name}}의 다른 파드가 있는 노드를 반드시 피하게 하는 규칙이 없습니다." }
    - *rolledOut
  hints:
    - { en: "Read `kubectl explain pod.spec.affinity.podAntiAffinity`.", ko: "`kubectl explain pod.spec.affinity.podAntiAffinity`를 읽어 보세요." }
    - { en: "The rule is `required…`. It selects the pods' own label, with the `topologyKey` `kubernetes.io/hostname`.", ko: "`required…` 규칙으로 파드 자신의 레이블을 고르고, `topologyKey`는 `kubernetes.io/hostname`으로 합니다." }
  result:
    en: With more replicas than nodes, the rest stays Pending. A spread constraint would share them out evenly instead.
    ko: 레플리카가 노드보다 많으면 나머지는 Pending으로 남습니다. 토폴로지 분배 제약을 쓰면 그 대신 고르게 나눕니다.
  solution:
    - edit: deployment {{name}}
      set:
        pod.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
          - &apart { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: "{{name}}" } } }
  otherSolution:
    - edit: deployment {{name}}
      set:
        pod.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
          - { <<: *apart, labelSelector: { matchExpressions: [{ key: app, operator: In, values: ["{{name}}"] }] } }
  shortCut:
    - edit: deployment {{name}}
      set: { pod.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: *apart }] }

- id: autoscale
  number: 63
  lesson: autoscaling
  step: hpa
  teaches: [kubectl autoscale, --cpu=]
  minutes: 3
  values: { name: *names, most: [4, 5, 6], percent: [50, 60, 70] }
  start: [{ make: "Deployment {{name}}" }]
  title: { en: Autoscale a Deployment, ko: 디플로이먼트 오토스케일링 }
  text:
    en: "Let the Deployment `{{name}}` scale by itself between 2 and {{most}} pods, for an average CPU use of {{percent}}% of the request. Give its container a CPU request of 20m."
    ko: "디플로이먼트 `{{name}}`이(가) 평균 CPU 사용량을 요청의 {{percent}}%에 맞추며 파드 2~{{most}}개 사이에서 스스로 늘고 줄게 하세요. 컨테이너의 CPU 요청은 20m으로 합니다."
  checks:
    - id: scaler
      cel: >-
        objects.exists(h, h.spec.scaleTargetRef.kind == 'Deployment' && h.spec.scaleTargetRef.name == '{{name}}' && h.spec.minReplicas == 2
        && h.spec.maxReplicas == {{most}} && h.spec.metrics.exists(m, m.resource.name == 'cpu' && m.resource.target.averageUtilization == {{percent}}))
      of: horizontalpodautoscalers.autoscaling
      text: { en: An autoscaler has these numbers, ko: 오토스케일러에 이 숫자가 들어 있습니다 }
    - id: request
      cel: size(objects) > 0 && objects.all(p, quantity(p.spec.containers[0].resources.requests.cpu).compareTo(quantity('20m')) == 0)
      of: pods -l app={{name}}
      text: { en: The container requests 20m, ko: 컨테이너가 20m을 요청합니다 }
      unmet: { en: "A pod requests no CPU, or another amount.", ko: "CPU 요청이 없거나 값이 다른 파드가 있습니다." }
    - id: scaled
      after: scaler
      cel: object.status.readyReplicas >= 2 && others.exists(h, h.status.desiredReplicas >= 2)
      of: deployments.apps/{{name}}
      with: horizontalpodautoscalers.autoscaling
      text: { en: "The autoscaler keeps at least 2 pods running", ko: "오토스케일러가 파드를 2개 이상 유지합니다" }
      unmet: { en: "It has not scaled {{name}} to 2 ready pods yet. See kubectl describe hpa.", ko: "아직 {{name}}의 준비된 파드를 2개로 늘리지 못했습니다. kubectl describe hpa로 확인하세요." }
  hints:
    - { en: "See `kubectl autoscale --help`.", ko: "`kubectl autoscale --help`를 보세요." }
    - { en: "`kubectl set resources` sets the request.", ko: "요청은 `kubectl set resources`로 정합니다." }
  result:
    en: "Without a request there is no percentage, and the autoscaler shows `<unknown>`."
    ko: "요청이 없으면 백분율을 낼 수 없어 오토스케일러에 `<unknown>`이 나옵니다."
  solution:
    - kubectl set resources deployment {{name}} --requests=cpu=20m
    - &scaler kubectl autoscale deployment {{name}} --min=2 --max={{most}} --cpu={{percent}}%
  otherSolution: ["kubectl set resources deployment {{name}} --limits=cpu=20m", *scaler]
  shortCut: [*scaler]

- id: reserve-a-node
  number: 72
  lesson: node-down
  step: reserve
  teaches: [kubectl taint, tolerations, nodeSelector]
  minutes: 5
  ownLab: true
  values: { name: *names, node: [node-2, node-3], team: [ml, billing, search] }
  start: [{ make: "Deployment {{name}}", spec.replicas: 3 }]
  title: { en: Reserve a node with a taint, ko: 테인트로 전용 노드 만들기 }
  text:
    en: "Give `{{node}}` the taint `team={{team}}:NoSchedule`. Then have the scheduler place all 3 pods of the Deployment `{{name}}` there."
    ko: "`{{node}}` 노드에 테인트 `team={{team}}:NoSchedule`을 추가하세요. 그런 다음 스케줄러가 디플로이먼트 `{{name}}`의 파드 3개를 모두 그 노드에 배치하게 하세요."
  checks:
    - id: taint
      cel: object.spec.taints.exists(t, t.key == 'team' && t.value == '{{team}}' && t.effect == 'NoSchedule')
      of: nodes/{{node}}
      text: { en: The node has the taint, ko: 노드에 테인트가 있습니다 }
      unmet: { en: "{{node}} has no taint with this key, value and effect.", ko: "{{node}}에 키, 값, 효과가 모두 맞는 테인트가 없습니다." }
    - id: spec
      after: taint
      cel: >-
        [object.spec.template.spec].all(p, !has(p.nodeName) && (has(p.affinity.nodeAffinity)
        || others.all(n, (n.metadata.name == '{{node}}') == p.nodeSelector.all(key, n.metadata.labels[?key] == p.nodeSelector[?key])))
        && p.tolerations.exists(t, t.?key.orValue('team') == 'team' && t.?effect.orValue('NoSchedule') == 'NoSchedule'
        && (t.?operator.orValue('') == 'Exists' || t.value == '{{team}}')))
      of: deployments.apps/{{name}}
      with: nodes
      text: { en: The template tolerates it and selects the node, ko: 템플릿이 테인트를 허용하고 그 노드를 선택합니다 }
      unmet: { en: "No toleration matches the taint, or the scheduler is not told to choose {{node}}.", ko: "테인트에 맞는 톨러레이션이 없거나, 스케줄러가 {{node}}만 고르게 하는 설정이 없습니다." }
    - { id: placed, after: spec, pods: "app={{name}}", node: "{{node}}", ready: 3, text: { en: 3 pods are ready there, ko: 그 노드에서 파드 3개가 준비되었습니다 } }
  hints:
    - { en: "See `kubectl taint --help` and `kubectl explain pod.spec.tolerations`.", ko: "`kubectl taint --help`와 `kubectl explain pod.spec.tolerations`를 보세요." }
    - { en: "The pods also need a `nodeSelector`. Each node has the label `kubernetes.io/hostname`.", ko: "파드에는 `nodeSelector`도 필요합니다. 모든 노드에는 `kubernetes.io/hostname` 레이블이 있습니다." }
  result:
    en: A taint keeps other pods away. A toleration lets yours in, but does not send them there.
    ko: 테인트는 다른 파드를 막습니다. 톨러레이션은 들어가도록 허용할 뿐, 파드를 그 노드로 보내지는 않습니다.
  solution:
    - &taint kubectl taint node {{node}} team={{team}}:NoSchedule
    - edit: deployment {{name}}
      set: { pod.tolerations: [{ key: team, value: "{{team}}", effect: NoSchedule }], pod.nodeSelector: &host { kubernetes.io/hostname: "{{node}}" } }
  otherSolution: [{ edit: "deployment {{name}}", set: { pod.tolerations: [{ key: team, operator: Exists }], pod.nodeSelector: *host } }, *taint]
  shortCut: [*taint, { edit: "deployment {{name}}", set: { pod.nodeName: "{{node}}" } }]

- id: run-a-static-pod
  number: 73
  lesson: static-pods
  step: make
  teaches: [/etc/kubernetes/manifests]
  minutes: 4
  ownLab: true
  values: { name: *names, node: [node-2, node-3] }
  title: { en: Run a static pod, ko: 스태틱 파드 실행하기 }
  text:
    en: "Have the kubelet of `{{node}}` run a static pod `{{name}}` of the image `nginx:1.27`, in the namespace `default`. Use `ssh {{node}}`."
    ko: "`{{node}}`의 kubelet이 `default` 네임스페이스에서 `nginx:1.27` 이미지로 스태틱 파드 `{{name}}`을(를) 실행하게 하세요. `ssh {{node}}` 명령으로 접속합니다."
  checks:
    - id: runs
      cel: object.status.staticPods.exists(p, p.name in ['{{name}}', '{{name}}-{{node}}'] && p.state == 'Running')
      of: nodeconfigs.lab.drydock.dev/{{node}}
      text: { en: The kubelet runs it from a file, ko: kubelet이 파일을 읽어 실행합니다 }
    - id: mirror
      cel: object.spec.containers[0].image.matches('(^|/)nginx:1.27$')
      of: pods/{{name}}-{{node}}
      namespace: default
      text: { en: Its mirror pod has the image, ko: 미러 파드의 이미지가 맞습니다 }
  hints:
    - { en: "Look for `staticPodPath` in the node's `/var/lib/kubelet/config.yaml`.", ko: "노드의 `/var/lib/kubelet/config.yaml`에서 `staticPodPath`를 찾으세요." }
    - { en: "Save a Pod's manifest in that directory. `kubectl run` with `--dry-run=client -o yaml` prints one.", ko: "그 디렉터리에 파드 매니페스트를 저장하세요. `kubectl run`에 `--dry-run=client -o yaml`을 붙이면 매니페스트가 출력됩니다." }
  result:
    en: The API server has only a mirror of this pod. To delete the pod, remove its file.
    ko: API 서버에는 미러 파드만 있습니다. 파드를 지우려면 파일을 지워야 합니다.
  solution:
    - ssh: "{{node}}"
      run: |
        cat > /etc/kubernetes/manifests/{{name}}.yaml <<EOF
        apiVersion: v1
        kind: Pod
        metadata:
          name: {{name}}
        spec:
          containers:
            - name: app
              image: nginx:1.27
        EOF
  shortCut: ["kubectl run {{name}}-{{node}} -n default --image=nginx:1.27"]
