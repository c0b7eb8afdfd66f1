- id: create-deployment
  number: 1
  lesson: heal-and-scale
  step: first-deployment
  teaches: [kubectl create deployment, --replicas]
  minutes: 2
  values:
    name: [web, front, pages, gallery]
    replicas: { from: 2, to: 4 }
    tag: ["1.25", "1.26", "1.27"]
  title: { en: Run an app, ko: 앱 실행하기 }
  text:
    en: "Create a Deployment `{{name}}` with {{replicas}} pods of the image `nginx:{{tag}}`."
    ko: "이미지 `nginx:{{tag}}`의 파드 {{replicas}}개를 실행하는 디플로이먼트 `{{name}}`을(를) 만드세요."
  checks:
    - id: image
      cel: object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx:{{tag}}$'))
      of: deployments.apps/{{name}}
      text: { en: "`{{name}}` has the image `nginx:{{tag}}`", ko: "`{{name}}`의 이미지가 `nginx:{{tag}}`입니다" }
    - id: ready
      object: deployments.apps/{{name}}
      equals: { spec.replicas: "{{replicas}}", status.readyReplicas: "{{replicas}}" }
      text: { en: "{{replicas}} pods are ready", ko: "파드 {{replicas}}개가 준비되었습니다" }
  hints:
    - { en: "`kubectl create` makes the usual kinds without a file.", ko: "`kubectl create`는 자주 쓰는 종류를 파일 없이 만듭니다." }
    - { en: "See `kubectl create deployment --help` for the image and the number.", ko: "이미지와 개수는 `kubectl create deployment --help`에서 찾아보세요." }
  result:
    en: "With `--dry-run=client -o yaml`, the same command prints a manifest to start from."
    ko: "같은 명령에 `--dry-run=client -o yaml`을 붙이면 고쳐 쓸 수 있는 매니페스트가 출력됩니다."
  solution: ["kubectl create deployment {{name}} --image=nginx:{{tag}} --replicas={{replicas}}"]
  otherSolution:
    - kubectl create deployment {{name}} --image=docker.io/library/nginx:{{tag}}
    - kubectl scale deployment {{name}} --replicas={{replicas}}
  shortCut: ["kubectl create deployment {{name}} --image=nginx --replicas={{replicas}}"]

- id: update-image
  cka: cka-scheduling
  number: 2
  lesson: rollout
  step: back
  teaches: [kubectl set image, kubernetes.io/change-cause]
  minutes: 3
  values:
    name: &names [web, front, pages, gallery]
    tag: ["1.26", "1.27"]
    ticket: { from: 100, to: 999 }
  start:
    - { make: "Deployment {{name}}", spec.replicas: 2, container.name: server, container.image: "nginx:1.25" }
  title: { en: Roll out a version, ko: 새 버전 롤아웃하기 }
  text:
    en: "Update the Deployment `{{name}}` to `nginx:{{tag}}`. Its rollout history has to give `ticket-{{ticket}}` as the cause of this change."
    ko: "디플로이먼트 `{{name}}`의 이미지를 `nginx:{{tag}}`(으)로 바꾸세요. 롤아웃 기록에 이 변경의 사유가 `ticket-{{ticket}}`(으)로 나와야 합니다."
  checks:
    - id: image
      cel: object.spec.template.spec.containers.all(c, c.image.matches('(^|/)nginx:{{tag}}$'))
      of: deployments.apps/{{name}}
      text: { en: "`{{name}}` has the new image", ko: "`{{name}}`에 새 이미지가 있습니다" }
      unmet: { en: "The template has another image than nginx:{{tag}}.", ko: "템플릿의 이미지가 nginx:{{tag}}이(가) 아닙니다." }
    - id: cause
      cel: >-
        objects.exists(r, r.spec.template.spec.containers[0].image.matches('(^|/)nginx:{{tag}}$')
        && r.metadata.annotations['kubernetes.io/change-cause'].matches(r'\bticket-{{ticket}}\b'))
      of: replicasets.apps
      text: { en: The history has the cause, ko: 기록에 사유가 있습니다 }
      unmet: { en: "No revision has both the new image and the cause ticket-{{ticket}}.", ko: "새 이미지와 사유 ticket-{{ticket}}을(를) 모두 가진 리비전이 없습니다." }
    - &rolledOut
      id: ready
      after: image
      cel: >-
        object.status.observedGeneration == object.metadata.generation && [object.status.replicas,
        object.status.updatedReplicas, object.status.readyReplicas].all(n, n == object.spec.replicas)
      of: deployments.apps/{{name}}
      text: { en: All pods are up to date and ready, ko: 모든 파드가 최신이고 준비되었습니다 }
      unmet: { en: "Some pods are missing, old or not ready. See kubectl get pods.", ko: "파드가 모자라거나, 예전 것이거나, 준비되지 않았습니다. kubectl get pods로 확인하세요." }
  hints:
    - { en: "`kubectl set image` needs the container's name. `kubectl rollout history` shows the causes.", ko: "`kubectl set image`에는 컨테이너 이름이 필요합니다. 사유는 `kubectl rollout history`에 나옵니다." }
    - { en: "The cause is the Deployment's annotation `kubernetes.io/change-cause`.", ko: "사유는 디플로이먼트의 어노테이션 `kubernetes.io/change-cause`입니다." }
  result:
    en: "The annotation is copied to the newest ReplicaSet. Set it again for each change, or the next revision repeats it. Set it after the change: if you set it first, the old revision gets it too."
    ko: "이 어노테이션은 최신 레플리카셋에 복사됩니다. 바꿀 때마다 새로 적지 않으면 다음 리비전에도 같은 사유가 남습니다. 변경보다 먼저 적으면 이전 리비전에도 붙으므로, 변경한 뒤에 적으세요."
  solution:
    - kubectl set image deployment/{{name}} server=nginx:{{tag}}
    - kubectl annotate deployment {{name}} kubernetes.io/change-cause=ticket-{{ticket}}
  otherSolution:
    - edit: deployment {{name}}
      set: { container.image: "docker.io/library/nginx:{{tag}}", metadata.annotations.kubernetes\.io/change-cause: "ticket-{{ticket}}" }
  shortCut:
    - kubectl set image deployment/{{name}} server=nginx:{{tag}}
    - kubectl annotate deployment {{name}} change-cause=ticket-{{ticket}}

- id: roll-back
  cka: cka-scheduling
  number: 3
  lesson: rollout
  step: back
  teaches: [kubectl rollout undo]
  minutes: 2
  values: { name: *names, tag: ["1.25", "1.26", "1.27"], build: { from: 100, to: 998 } }
  start:
    - { make: "Deployment {{name}}", spec.replicas: 2, container.image: "nginx:{{tag}}", container.env: [{ name: BUILD, value: "{{string build}}" }] }
  broken:
    - { make: "Deployment {{name}}", spec.replicas: 2, container.image: "nginx:{{tag}}-rc9", container.env: [{ name: BUILD, value: "{{next build}}-rc" }] }
  title: { en: Roll back a Deployment, ko: 디플로이먼트 롤백하기 }
  text:
    en: "The latest rollout of the Deployment `{{name}}` is stuck. Roll it back to its previous revision, with all the settings that it had then."
    ko: "디플로이먼트 `{{name}}`의 최근 롤아웃이 멈춰 있습니다. 그때의 설정까지 모두 포함해 직전 리비전으로 되돌리세요."
  checks:
    - id: image
      cel: object.spec.template.spec.containers.all(c, c.image.matches('(^|/)nginx:{{tag}}$') && c.env[0].value == '{{build}}')
      of: deployments.apps/{{name}}
      text: { en: The template is that of the previous revision, ko: 템플릿이 직전 리비전과 같습니다 }
      unmet: { en: "The image or another setting differs from that revision.", ko: "이미지나 다른 설정이 그 리비전과 다릅니다." }
    - *rolledOut
  hints:
    - { en: "`kubectl rollout history deployment/{{name}}` lists the revisions.", ko: "`kubectl rollout history deployment/{{name}}`에 리비전이 나옵니다." }
    - { en: "More than the image has changed. `kubectl rollout` has a subcommand that reverts it all.", ko: "이미지만 바뀐 것이 아닙니다. `kubectl rollout`에는 전부 되돌리는 명령이 있습니다." }
  result:
    en: "A rollback copies the old template into the Deployment. It counts as a new revision."
    ko: "롤백은 예전 템플릿을 디플로이먼트에 복사합니다. 이것도 새 리비전이 됩니다."
  solution: ["kubectl rollout undo deployment/{{name}}"]
  otherSolution:
    - { edit: "deployment {{name}}", set: { container.image: "nginx:{{tag}}", container.env.0.value: "{{string build}}" } }
  shortCut: ["kubectl set image deployment/{{name}} app=nginx:{{tag}}"]

- id: find-old-revision
  number: 4
  lesson: rollout
  step: back
  teaches: [--revision=1]
  minutes: 2
  values: { name: *names, old: { from: 10000, to: 49999 }, new: { from: 50000, to: 99999 } }
  start:
    - { make: "Deployment {{name}}", container.env: [{ name: BUILD, value: "{{string old}}" }] }
  broken:
    - { make: "Deployment {{name}}", container.env: [{ name: BUILD, value: "{{string new}}" }] }
  title: { en: What ran before?, ko: 전에는 무엇이 실행되었을까 }
  text:
    en: "Find out which value the environment variable `BUILD` had in revision 1 of the Deployment `{{name}}`."
    ko: "디플로이먼트 `{{name}}`의 리비전 1에서 환경 변수 `BUILD`의 값이 무엇이었는지 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{old}}", text: { en: "`BUILD` in revision 1", ko: "리비전 1의 `BUILD`" } }
  hints:
    - { en: A Deployment keeps its old ReplicaSets., ko: 디플로이먼트는 예전 레플리카셋을 남겨 둡니다. }
    - { en: "`kubectl rollout history` shows a whole template with `--revision`.", ko: "`kubectl rollout history`에 `--revision`을 붙이면 템플릿 전체가 나옵니다." }
  result:
    en: "The history is those ReplicaSets. `revisionHistoryLimit` says how many stay."
    ko: "롤아웃 기록은 바로 이 레플리카셋들입니다. 몇 개를 남길지는 `revisionHistoryLimit`이 정합니다."
  solution: ["kubectl rollout history deployment/{{name}} --revision=1"]
  shortCut: ["kubectl describe deployment {{name}}"]

- id: update-strategy
  number: 5
  lesson: rollout
  step: complete
  teaches: [maxSurge, maxUnavailable]
  minutes: 3
  values: { name: *names, surge: [2, 3] }
  start:
    - { make: "Deployment {{name}}", spec.replicas: 4, spec.strategy.type: Recreate }
  title: { en: Updates without downtime, ko: 무중단 업데이트 }
  text:
    en: "The Deployment `{{name}}` has 4 replicas. Change its strategy: during an update, 4 pods must always be available, and it may add up to {{surge}} beyond them."
    ko: "디플로이먼트 `{{name}}`의 레플리카는 4개입니다. 업데이트 중에도 파드 4개는 늘 사용할 수 있고, 그 밖에 {{surge}}개까지 더 만들 수 있도록 전략을 바꾸세요."
  checks:
    - id: unavailable
      cel: >-
        [string(object.spec.strategy.rollingUpdate.maxUnavailable)].all(v, v == '0' || v.endsWith('%') && int(v.replace('%', '')) < 25)
      of: deployments.apps/{{name}}
      text: { en: No pod may be missing during an update, ko: 업데이트 중에 파드가 모자라지 않습니다 }
      unmet: { en: "The strategy allows fewer than 4 available pods.", ko: "지금 전략에서는 사용할 수 있는 파드가 4개보다 적어질 수 있습니다." }
    - id: surge
      cel: >-
        [string(object.spec.strategy.rollingUpdate.maxSurge)].all(v, (v.endsWith('%') ? (int(v.replace('%', '')) + 24) / 25 : int(v)) == {{surge}})
      of: deployments.apps/{{name}}
      text: { en: "Extra pods: up to {{surge}}", ko: "추가 파드는 {{surge}}개까지입니다" }
      unmet: { en: "The strategy allows another number of extra pods.", ko: "지금 전략이 허용하는 추가 파드 수가 다릅니다." }
  keeps:
    - { id: four, object: "deployments.apps/{{name}}", equals: { spec.replicas: 4 }, text: { en: Keep 4 replicas., ko: 레플리카는 4개로 두세요. } }
  hints:
    - { en: "Read `kubectl explain deployment.spec.strategy --recursive`.", ko: "`kubectl explain deployment.spec.strategy --recursive`를 읽어 보세요." }
    - { en: "The type `RollingUpdate` has `maxSurge` and `maxUnavailable`.", ko: "`RollingUpdate` 타입에는 `maxSurge`와 `maxUnavailable`이 있습니다." }
  result:
    en: "Both may be percentages. `maxSurge` is rounded up, and `maxUnavailable` down."
    ko: "둘 다 백분율로 쓸 수 있습니다. `maxSurge`는 올림하고 `maxUnavailable`은 내림합니다."
  solution:
    - { edit: "deployment {{name}}", set: { spec.strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: "{{surge}}", maxUnavailable: 0 } } } }
  otherSolution:
    - { edit: "deployment {{name}}", set: { spec.strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: "{{surge}}", maxUnavailable: 10% } } } }
  shortCut:
    - { edit: "deployment {{name}}", set: { spec.strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: "{{surge}}" } } } }

- id: blue-green
  number: 6
  lesson: release-strategies
  step: switch
  teaches: [kubectl set selector, kubectl scale]
  minutes: 3
  values: { name: *names, key: [slot, track, colour], replicas: [2, 3] }
  start:
    - make: Deployment {{name}}-blue
      spec.selector.matchLabels: &blue { app: "{{name}}", "{{key}}": blue }
      spec.template.metadata.labels: *blue
      container.image: nginx:1.26
    - make: Deployment {{name}}-green
      spec.replicas: 0
      spec.selector.matchLabels: &green { app: "{{name}}", "{{key}}": green }
      spec.template.metadata.labels: *green
    - { make: "Service {{name}}", spec.selector: *blue }
  title: { en: Blue-green deployment, ko: 블루-그린 배포 }
  text:
    en: "The Service `{{name}}` routes to `{{name}}-blue`. Run {{replicas}} pods of `{{name}}-green`, and send all requests to them. Blue keeps running, so that you can switch back. Use the labels that are there."
    ko: "서비스 `{{name}}`은(는) 지금 `{{name}}-blue`에 연결되어 있습니다. `{{name}}-green`의 파드를 {{replicas}}개 실행하고 모든 요청을 그쪽으로 보내세요. 되돌릴 수 있게 블루는 계속 실행해 둡니다. 레이블은 이미 있는 것만 씁니다."
  checks:
    - id: green
      object: deployments.apps/{{name}}-green
      equals: { status.readyReplicas: "{{replicas}}" }
      text: { en: "{{replicas}} green pods are ready", ko: "그린 파드 {{replicas}}개가 준비되었습니다" }
    - id: answers
      endpoints: "{{name}}"
      ready: "{{replicas}}"
      port: 80
      text: { en: "{{replicas}} pods respond behind the Service", ko: "서비스 뒤에서 파드 {{replicas}}개가 응답합니다" }
    - id: switched
      after: answers
      cel: >-
        objects.exists(s, size(s.endpoints) == {{replicas}} && s.endpoints.all(e, e.targetRef.name.startsWith('{{name}}-green-')))
      of: endpointslices.discovery.k8s.io -l kubernetes.io/service-name={{name}}
      text: { en: The Service routes only to them, ko: 서비스가 그린 파드에만 연결됩니다 }
      unmet: { en: "The Service still has a pod that is not green.", ko: "서비스에 그린이 아닌 파드가 아직 연결되어 있습니다." }
  keeps:
    - { id: blue, cel: object.status.readyReplicas > 0, of: "deployments.apps/{{name}}-blue", text: { en: Blue has to keep running., ko: 블루는 계속 실행되어야 합니다. } }
    - id: labels
      cel: object.spec.?selector.orValue({}).all(key, key in ['app', '{{key}}', 'pod-template-hash'])
      of: services/{{name}}
      text: { en: Select only by labels that the pods had from the start., ko: 파드에 처음부터 있던 레이블로만 고르세요. }
  hints:
    - { en: "Compare the Service's selector with the labels in both templates.", ko: 서비스의 셀렉터를 두 템플릿의 레이블과 비교해 보세요. }
    - { en: "Scale green up first. Then change `{{key}}` in the selector.", ko: "먼저 그린을 늘린 다음, 셀렉터의 `{{key}}` 값을 바꾸세요." }
  result:
    en: One change of the selector moves all new connections. The price is capacity for both versions.
    ko: 셀렉터를 한 번 바꾸면 새 연결이 모두 옮겨 갑니다. 대신 두 버전을 함께 실행할 리소스가 필요합니다.
  solution:
    - kubectl scale deployment {{name}}-green --replicas={{replicas}}
    - kubectl set selector service {{name}} app={{name}},{{key}}=green
  otherSolution:
    - { edit: "service {{name}}", set: { spec.selector: { "{{key}}": green } } }
    - kubectl scale deployment {{name}}-green --replicas={{replicas}}
  shortCut:
    - kubectl scale deployment {{name}}-green --replicas={{replicas}}
    - kubectl rollout status deployment {{name}}-green
    - kubectl label pods -l {{key}}=green serves=yes
    - kubectl set selector service {{name}} serves=yes

- id: canary
  number: 7
  lesson: release-strategies
  step: canary
  teaches: [track, kubectl scale]
  minutes: 5
  values: { name: *names, stable: [2, 3, 4] }
  start:
    - make: Deployment {{name}}
      spec.replicas: "{{next stable}}"
      spec.selector.matchLabels: &stable { app: "{{name}}", track: stable }
      spec.template.metadata.labels: *stable
      container.image: nginx:1.26
    - { make: "Service {{name}}" }
  title: { en: Canary deployment, ko: 카나리 배포 }
  text:
    en: "Create a Deployment `{{name}}-canary` of `nginx:1.27` that gets about one in {{next stable}} requests to the Service `{{name}}`. The Service has to route to {{next stable}} pods in all, as it does now. Leave its selector as it is."
    ko: "`nginx:1.27`을 실행하는 디플로이먼트 `{{name}}-canary`를 만들어, 서비스 `{{name}}`에 오는 요청의 약 {{next stable}}분의 1을 받게 하세요. 서비스에 연결된 파드는 지금처럼 모두 {{next stable}}개여야 합니다. 서비스의 셀렉터는 그대로 둡니다."
  checks:
    - id: image
      cel: object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx:1.27$'))
      of: deployments.apps/{{name}}-canary
      text: { en: "The canary has the image `nginx:1.27`", ko: "카나리의 이미지가 `nginx:1.27`입니다" }
    - id: label
      cel: object.spec.template.metadata.labels.app == '{{name}}'
      of: deployments.apps/{{name}}-canary
      text: { en: The Service also finds a new pod of the canary, ko: 카나리의 파드가 새로 생겨도 서비스에 연결됩니다 }
    - id: answers
      after: label
      endpoints: "{{name}}"
      ready: "{{next stable}}"
      port: 80
      text: { en: "{{next stable}} pods respond behind the Service", ko: "서비스 뒤에서 파드 {{next stable}}개가 응답합니다" }
    - id: share
      after: answers
      cel: >-
        objects.exists(s, [s.endpoints.filter(e, e.conditions.ready)].all(ready, size(ready) == {{next stable}}
        && ready.exists_one(e, e.targetRef.name.startsWith('{{name}}-canary-'))))
      of: endpointslices.discovery.k8s.io -l kubernetes.io/service-name={{name}}
      text: { en: "The canary has its share of {{next stable}} pods", ko: "파드 {{next stable}}개 중 카나리의 몫이 맞습니다" }
      unmet: { en: "The canary has too many or too few of the Service's ready pods.", ko: "서비스의 준비된 파드 중 카나리가 너무 많거나 적습니다." }
  keeps:
    - { id: selector, cel: "object.spec.selector == {'app': '{{name}}'}", of: "services/{{name}}", text: { en: Leave the Service's selector as it is., ko: 서비스의 셀렉터는 그대로 두세요. } }
  hints:
    - { en: A Service spreads requests evenly over all pods that match its selector., ko: 서비스는 셀렉터에 맞는 모든 파드에 요청을 고르게 나눕니다. }
    - { en: "Run one canary pod, with the label `app={{name}}` in its template. Scale the old Deployment down by one.", ko: "템플릿에 레이블 `app={{name}}`을(를) 적어 카나리 파드를 하나 실행하고, 기존 디플로이먼트는 하나 줄이세요." }
  result:
    en: "With only a Service, the numbers of pods set the share. Finer steps need an Ingress or a Gateway with weights."
    ko: 서비스만 쓰면 파드 수가 비율을 정합니다. 더 잘게 나누려면 가중치가 있는 인그레스나 게이트웨이가 필요합니다.
  solution:
    - apply:
        make: Deployment {{name}}-canary
        spec.selector.matchLabels: { app: "{{name}}", track: canary }
        spec.template.metadata.labels: { app: "{{name}}", track: canary }
    - kubectl scale deployment {{name}} --replicas={{stable}}
  shortCut:
    - apply:
        make: Deployment {{name}}-canary
        spec.selector.matchLabels: { app: "{{name}}-canary" }
        spec.template.metadata.labels: { app: "{{name}}-canary" }
    - kubectl scale deployment {{name}} --replicas={{stable}}
    - kubectl rollout status deployment {{name}}-canary
    - kubectl label pods --all serves=yes
    - kubectl set selector service {{name}} serves=yes

- id: helm-install
  cka: cka-architecture
  number: 8
  lesson: helm
  step: install
  teaches: [helm install, --set page.greeting]
  minutes: 3
  values: { name: *names, replicas: [2, 3], word: &words [hello, welcome, aloha, bonjour] }
  files: &chart
    chart/Chart.yaml: |
      apiVersion: v2
      name: greeter
      version: 1.0.0
    chart/values.yaml: |
      replicaCount: 1
      page:
        greeting: hi
    chart/templates/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
      spec:
        replicas: {{ .Values.replicaCount }}
        selector:
          matchLabels:
            app: {{ .Release.Name }}
        template:
          metadata:
            labels:
              app: {{ .Release.Name }}
          spec:
            containers:
              - name: app
                image: nginx:1.27
                env:
                  - name: GREETING
                    value: {{ .Values.page.greeting | quote }}
  title: { en: Install a chart, ko: 차트 설치하기 }
  text:
    en: "Install the Helm chart in `files/chart` as the release `{{name}}`, with {{replicas}} pods and the greeting `{{word}}`."
    ko: "`files/chart`의 Helm 차트를 `{{name}}` 릴리스로 설치하세요. 파드는 {{replicas}}개, 인사말(greeting)은 `{{word}}`(으)로 합니다."
  checks:
    - id: release
      cel: objects.exists(s, s.metadata.labels.status == 'deployed')
      of: secrets -l owner=helm,name={{name}}
      text: { en: "The release `{{name}}` is deployed", ko: "`{{name}}` 릴리스가 설치되었습니다" }
      unmet: { en: "Helm has no deployed release of this name.", ko: "이 이름으로 설치된 Helm 릴리스가 없습니다." }
    - &greets
      id: image
      object: deployments.apps/{{name}}
      equals: { spec.replicas: "{{replicas}}", spec.template.spec.containers.0.env.0.value: "{{word}}" }
      text: { en: "It has {{replicas}} pods and the greeting `{{word}}`", ko: "파드는 {{replicas}}개이고 인사말은 `{{word}}`입니다" }
    - *rolledOut
  hints:
    - { en: "`helm show values ./files/chart` lists what you can set.", ko: "`helm show values ./files/chart`에 바꿀 수 있는 값이 나옵니다." }
    - { en: "`--set` takes the whole path of a value, with dots.", ko: "`--set`에는 값의 전체 경로를 점으로 이어 씁니다." }
  result:
    en: "Helm ignores a value that no template reads. `helm template` shows the result before you install it."
    ko: "템플릿이 읽지 않는 값은 Helm이 그냥 무시합니다. `helm template`으로 설치 전에 결과를 볼 수 있습니다."
  solution: ["helm install {{name}} ./files/chart --set replicaCount={{replicas}} --set page.greeting={{word}}"]
  otherSolution:
    - { write: mine.yaml, text: "replicaCount: {{replicas}}\npage: { greeting: {{word}} }\n" }
    - helm upgrade --install {{name}} ./files/chart -f mine.yaml
  shortCut: ["helm install {{name}} ./files/chart --set replicaCount={{replicas}} --set greeting={{word}}"]

- id: helm-upgrade
  cka: cka-architecture
  number: 9
  lesson: helm
  step: keep-values
  teaches: [helm upgrade, --reuse-values]
  minutes: 4
  values: { name: *names, replicas: [2, 3], word: *words }
  files:
    <<: *chart
    live.yaml: |
      page:
        greeting: {{word}}
  title: { en: Upgrade a release, ko: 릴리스 업그레이드하기 }
  text:
    en: "Install the chart in `files/chart` as the release `{{name}}`, with the values in `files/live.yaml`. Then upgrade the release to {{replicas}} pods, without losing those values."
    ko: "`files/chart`의 차트를 `files/live.yaml`의 값으로 `{{name}}` 릴리스로 설치하세요. 그런 다음 그 값을 잃지 않으면서 파드가 {{replicas}}개가 되도록 릴리스를 업그레이드하세요."
  checks:
    - id: release
      cel: objects.exists(s, s.metadata.labels.status == 'deployed' && s.metadata.labels.version != '1')
      of: secrets -l owner=helm,name={{name}}
      text: { en: The release was upgraded, ko: 릴리스가 업그레이드되었습니다 }
      unmet: { en: "Helm has deployed no later revision of this release.", ko: "이 릴리스에는 업그레이드로 배포된 리비전이 없습니다." }
    - *greets
    - *rolledOut
  hints:
    - { en: "`helm get values {{name}}` shows the values of the latest revision.", ko: "`helm get values {{name}}`에 최신 리비전의 값이 나옵니다." }
    - { en: "An upgrade with `--set` forgets earlier values. Give `-f` again, or `--reuse-values`.", ko: "`--set`으로 업그레이드하면 앞서 준 값은 사라집니다. `-f`를 다시 주거나 `--reuse-values`를 쓰세요." }
  result:
    en: "Each upgrade is a revision. `helm history` lists them, and `helm rollback` goes back to one."
    ko: "업그레이드마다 리비전이 생깁니다. `helm history`로 보고 `helm rollback`으로 되돌립니다."
  solution:
    - helm install {{name}} ./files/chart -f files/live.yaml
    - helm upgrade {{name}} ./files/chart --reuse-values --set replicaCount={{replicas}}
  otherSolution:
    - helm install {{name}} ./files/chart -f files/live.yaml
    - helm upgrade {{name}} ./files/chart -f files/live.yaml --set replicaCount={{replicas}}
  shortCut:
    - helm install {{name}} ./files/chart -f files/live.yaml
    - helm upgrade {{name}} ./files/chart --set replicaCount={{replicas}}

- id: kustomize-overlay
  cka: cka-architecture
  number: 10
  lesson: kustomize
  step: image-and-replicas
  teaches: [namePrefix, newTag, "count:"]
  minutes: 5
  values: { stage: [test, staging, live], replicas: [2, 3], tag: ["1.26", "1.27"] }
  files:
    base/kustomization.yaml: |
      resources:
        - deployment.yaml
    base/deployment.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: app
                image: nginx:1.25
    overlay/kustomization.yaml: |
      resources:
        - ../base
  title: { en: An overlay for Kustomize, ko: Kustomize 오버레이 }
  text:
    en: "Complete [the overlay](files/overlay/kustomization.yaml) in `files/overlay` and apply it: names begin with `{{stage}}-`, the image is `nginx:{{tag}}`, and there are {{replicas}} pods. You need not change the base."
    ko: "`files/overlay`의 [오버레이](files/overlay/kustomization.yaml)를 완성해 적용하세요. 이름은 `{{stage}}-`로 시작하고, 이미지는 `nginx:{{tag}}`, 파드는 {{replicas}}개입니다. 베이스는 고치지 않아도 됩니다."
  checks:
    - id: replicas
      object: deployments.apps/{{stage}}-web
      equals: { spec.replicas: "{{replicas}}" }
      text: { en: "`{{stage}}-web` has {{replicas}} replicas", ko: "`{{stage}}-web`의 레플리카가 {{replicas}}개입니다" }
    - id: image
      after: replicas
      cel: >-
        object.spec.selector.matchLabels.app == 'web'
        && object.spec.template.spec.containers[0].image.matches('(^|/)nginx:{{tag}}$')
      of: deployments.apps/{{stage}}-web
      text: { en: "`{{stage}}-web` is the base with these changes", ko: "`{{stage}}-web`은 베이스에 이 변경을 더한 것입니다" }
      unmet: { en: "The image is not nginx:{{tag}}, or the selector is not that of the base.", ko: "이미지가 nginx:{{tag}}이(가) 아니거나 셀렉터가 베이스와 다릅니다." }
    - { <<: *rolledOut, of: "deployments.apps/{{stage}}-web" }
  hints:
    - { en: "`kubectl kustomize files/overlay` shows the result, and `kubectl apply -k` applies it.", ko: "`kubectl kustomize files/overlay`로 결과를 보고 `kubectl apply -k`로 적용합니다." }
    - { en: "The fields are `namePrefix`, `images` (`name`, `newTag`) and `replicas` (`name`, `count`).", ko: "필요한 필드는 `namePrefix`, `images`(`name`, `newTag`), `replicas`(`name`, `count`)입니다." }
  result:
    en: An overlay holds only what differs, so several environments can share one base.
    ko: 오버레이에는 다른 점만 적으므로 여러 환경이 베이스 하나를 함께 쓸 수 있습니다.
  solution:
    - write: files/overlay/kustomization.yaml
      text: |
        resources:
          - ../base
        namePrefix: {{stage}}-
        images:
          - name: nginx
            newTag: "{{tag}}"
        replicas:
          - name: web
            count: {{replicas}}
    - kubectl apply -k files/overlay
  otherSolution:
    - write: files/overlay/kustomization.yaml
      text: |
        resources: [../base]
        namePrefix: {{stage}}-
        patches:
          - target: { kind: Deployment }
            patch: |
              - { op: replace, path: /spec/replicas, value: {{replicas}} }
              - { op: replace, path: /spec/template/spec/containers/0/image, value: "nginx:{{tag}}" }
    - kubectl apply -k files/overlay
  shortCut: ["kubectl create deployment {{stage}}-web --image=nginx:{{tag}} --replicas={{replicas}}"]

- id: find-kustomize-name
  number: 11
  lesson: kustomize
  step: generator
  teaches: [kubectl apply -k]
  minutes: 2
  values: { name: *names, stage: [test, staging, live], build: { from: 100, to: 999 } }
  files:
    app/kustomization.yaml: |
      namePrefix: {{stage}}-
      configMapGenerator:
        - name: {{name}}
          literals:
            - BUILD={{build}}
      labels:
        - pairs:
            made-by: kustomize
  title: { en: A generated name, ko: 생성된 이름 }
  text:
    en: "Apply the kustomization in `files/app`, and find out the full name of the ConfigMap that it makes."
    ko: "`files/app`의 kustomization을 적용하고, 그때 만들어지는 컨피그맵의 전체 이름을 알아내세요."
  checks:
    - id: applied
      cel: size(objects) > 0
      of: configmaps -l made-by=kustomize
      text: { en: The kustomization is applied, ko: kustomization이 적용되었습니다 }
    - { id: answer, after: applied, answer: configmaps -l made-by=kustomize, path: metadata.name, text: { en: "The ConfigMap's name", ko: 컨피그맵의 이름 } }
  hints:
    - { en: "kubectl has Kustomize built in. See `kubectl apply --help`.", ko: "kubectl에는 Kustomize가 들어 있습니다. `kubectl apply --help`를 보세요." }
    - { en: "`-k` takes a directory. The name is what follows `configmap/`.", ko: "`-k`에는 디렉터리를 줍니다. `configmap/` 뒤에 오는 것이 이름입니다." }
  result:
    en: The name ends with a hash of the content. New content gets a new name, so Deployments that use it roll out.
    ko: 이름 끝은 내용의 해시입니다. 내용이 바뀌면 이름도 바뀌므로 이를 쓰는 디플로이먼트가 롤아웃됩니다.
  solution: [kubectl apply -k files/app]
  shortCut: [kubectl kustomize files/app]
