- id: build-image
  number: 12
  lesson: docker-push
  step: push
  teaches: [docker push]
  minutes: 4
  values: { name: &names [web, front, pages, gallery], tag: [v1, v2, "1.0", "2.3"] }
  resources: &images ["dockerimages.lab.drydock.dev -l name=site-{{suffix}}"]
  files:
    site/Dockerfile: |
      FROM nginx:1.27
      COPY index.html /usr/share/nginx/html/
    site/index.html: |
      Built for {{suffix}}
  start: [{ make: "Deployment {{name}}" }]
  title: { en: Build and ship an image, ko: 이미지 빌드하고 배포하기 }
  text:
    en: "Build the folder `files/site` as the image `crew/site-{{suffix}}:{{tag}}`, push it, and let the Deployment `{{name}}` run it. The lab's registry takes the user `crew` with any password."
    ko: "`files/site` 폴더를 이미지 `crew/site-{{suffix}}:{{tag}}`(으)로 빌드해 푸시하고, 디플로이먼트 `{{name}}`이(가) 그 이미지를 실행하게 하세요. 실습 환경의 레지스트리에는 사용자 `crew`와 아무 비밀번호로 로그인할 수 있습니다."
  checks:
    - &pushed
      id: pushed
      object: dockerimages.lab.drydock.dev/registry:crew~site-{{suffix}}:{{tag}}
      text: { en: The registry has the image, ko: 레지스트리에 이미지가 있습니다 }
    - id: image
      cel: object.spec.template.spec.containers.exists(c, c.image.endsWith('crew/site-{{suffix}}:{{tag}}'))
      of: deployments.apps/{{name}}
      text: { en: "`{{name}}` uses it", ko: "`{{name}}`이(가) 그 이미지를 씁니다" }
      unmet: { en: "The template names another image or tag.", ko: "템플릿에 다른 이미지나 태그가 적혀 있습니다." }
    - id: page
      exec: cat /usr/share/nginx/html/index.html
      from: app={{name}}
      contains: Built for {{suffix}}
      text: { en: "Its pod has the folder's page", ko: 파드에 그 폴더의 페이지가 있습니다 }
  hints:
    - { en: Nodes pull from the registry. They don't see what was only built., ko: 노드는 레지스트리에서 이미지를 받습니다. 빌드만 한 이미지는 보지 못합니다. }
    - { en: "You need `docker build -t`, `docker login`, `docker push` and `kubectl set image`.", ko: "`docker build -t`, `docker login`, `docker push`, `kubectl set image`가 필요합니다." }
  result:
    en: "Give each build a new tag. A node that has a tag already does not pull it again, unless it is `latest`."
    ko: "빌드마다 새 태그를 붙이세요. `latest`가 아니면 노드는 이미 가진 태그를 다시 받지 않습니다."
  solution:
    - &build docker build -t crew/site-{{suffix}}:{{tag}} files/site
    - &login docker login -u crew -p any
    - &push docker push crew/site-{{suffix}}:{{tag}}
    - &use kubectl set image deployment/{{name}} app=crew/site-{{suffix}}:{{tag}}
  shortCut: [*build, *use]

- id: change-image
  number: 13
  lesson: dockerfile
  step: production
  teaches: [ENV MODE, USER]
  minutes: 5
  values: { tag: [v2, v3, "1.1"], user: { from: 1001, to: 1999 }, mode: [quiet, fast, safe] }
  resources: *images
  files:
    site/Dockerfile: |
      FROM busybox:1.36
      CMD ["sleep", "86400"]
  title: { en: Change a Dockerfile, ko: Dockerfile 고치기 }
  text:
    en: "Change [the Dockerfile](files/site/Dockerfile) in `files/site`: the image itself sets `MODE={{mode}}` and runs as the user {{user}}. Push it as `crew/site-{{suffix}}:{{tag}}` (log in as `crew`, with any password). Then run it as a pod `trial` with the label `run=trial`, which sets neither a variable nor a user."
    ko: "`files/site`의 [Dockerfile](files/site/Dockerfile)을 고쳐, 이미지 자체가 환경 변수 `MODE={{mode}}`을(를) 갖고 사용자 {{user}}(으)로 실행되게 하세요. `crew`와 아무 비밀번호로 로그인해 `crew/site-{{suffix}}:{{tag}}`(으)로 푸시한 뒤, 레이블이 `run=trial`인 파드 `trial`로 실행하세요. 파드에서는 변수도 사용자도 지정하지 않습니다."
  checks:
    - *pushed
    - id: plain
      cel: >-
        !has(object.spec.securityContext.runAsUser) && object.spec.containers.all(c, c.image.endsWith('crew/site-{{suffix}}:{{tag}}')
        && !has(c.env) && !has(c.envFrom) && !c.?securityContext.?runAsUser.hasValue())
      of: pods/trial
      text: { en: "`trial` runs the image as it is", ko: "`trial`이 이미지를 그대로 실행합니다" }
    - id: inside
      exec: echo "[$MODE $(id -u)]"
      from: run=trial
      contains: "[{{mode}} {{user}}]"
      text: { en: It has the variable and the user, ko: 변수와 사용자가 맞습니다 }
  hints:
    - { en: "A Dockerfile has the instructions `ENV` and `USER`.", ko: "Dockerfile에는 `ENV`와 `USER` 명령이 있습니다." }
    - { en: "Build, push, then `kubectl run`. After a second push of the same tag, the pod needs `--image-pull-policy=Always`.", ko: "빌드하고 푸시한 다음 `kubectl run`을 쓰세요. 같은 태그를 다시 푸시했다면 `--image-pull-policy=Always`가 필요합니다." }
  result:
    en: "The image gives defaults. A pod's `env` and `runAsUser` would win over them."
    ko: "이미지는 기본값을 줍니다. 파드에 `env`나 `runAsUser`가 있으면 그쪽이 우선합니다."
  solution:
    - { write: files/site/Dockerfile, text: "FROM busybox:1.36\nENV MODE={{mode}}\nUSER {{user}}\nCMD [\"sleep\", \"86400\"]\n" }
    - *build
    - *login
    - *push
    - kubectl run trial --image=crew/site-{{suffix}}:{{tag}}
  shortCut:
    - { write: files/site/Dockerfile, text: "FROM busybox:1.36\nUSER {{user}}\nCMD [\"sleep\", \"86400\"]\n" }
    - *build
    - *login
    - *push
    - kubectl run trial --image=crew/site-{{suffix}}:{{tag}} --env=MODE={{mode}}

- id: parallel-job
  number: 14
  lesson: jobs
  step: parallel
  teaches: [completions, parallelism]
  minutes: 4
  values: { name: &jobs [resize, convert, report, backup], times: [3, 4, 5], retries: [1, 2, 3] }
  title: { en: A parallel Job, ko: 병렬로 실행하는 잡 }
  text:
    en: "Create a Job `{{name}}` that runs `echo done` in `busybox`. It has to succeed {{times}} times, with 2 pods at a time. Limit its retries to {{retries}}."
    ko: "`busybox`에서 `echo done`을 실행하는 잡 `{{name}}`을(를) 만드세요. 파드를 2개씩 실행해 {{times}}번 성공해야 하고, 재시도는 {{retries}}번까지입니다."
  checks:
    - id: numbers
      object: jobs.batch/{{name}}
      equals: { spec.completions: "{{times}}", spec.parallelism: 2, spec.backoffLimit: "{{retries}}" }
      text: { en: The Job has these three numbers, ko: 잡에 세 숫자가 맞게 들어 있습니다 }
    - id: says
      cel: >-
        object.spec.template.spec.containers.exists(c, c.image.matches('(^|/)busybox(:(1[.0-9]*|latest|stable|musl|glibc|uclibc)(-[a-z]+)?)?(@.+)?$')
        && [(c.?command.orValue([]) + c.?args.orValue([])).filter(word, !word.endsWith('busybox'))].all(words, !words[0].contains(' ')
        && (words[0].matches('(^|/)a?sh$') && words.exists(word, word.matches('^-[a-z]*c'))
        ? words.filter(word, !word.startsWith('-'))[1] : words.join(' '))
        .matches(r'(^|[;&\n])\s*(exec +)?(\S*/)?echo +(-[ne] +)?\W?done\W?\s*($|[;&\n])')))
      of: jobs.batch/{{name}}
      text: { en: "It runs `echo done` in `busybox`", ko: "`busybox`에서 `echo done`을 실행합니다" }
    - { id: complete, condition: Complete, of: "jobs.batch/{{name}}", text: { en: It is complete, ko: 잡이 완료되었습니다 } }
  hints:
    - { en: "Begin with `kubectl create job --dry-run=client -o yaml`. To change a Job later, delete it and recreate it.", ko: "`kubectl create job --dry-run=client -o yaml`로 시작하세요. 만든 잡을 바꾸려면 지우고 다시 만듭니다." }
    - { en: "The fields are `completions`, `parallelism` and `backoffLimit`.", ko: "필드는 `completions`, `parallelism`, `backoffLimit`입니다." }
  result:
    en: "The pods stay, so that you can read their logs. `ttlSecondsAfterFinished` would clean them up."
    ko: "로그를 읽을 수 있게 파드는 남아 있습니다. `ttlSecondsAfterFinished`를 쓰면 자동으로 지워집니다."
  solution:
    - apply: &job { make: "Job {{name}}", run: echo done, spec.completions: "{{times}}", spec.parallelism: 2, spec.backoffLimit: "{{retries}}" }
  otherSolution:
    - apply: { <<: *job, container.command: null, container.args: [echo, done], container.image: busybox, pod.restartPolicy: OnFailure }
  shortCut: [{ apply: { <<: *job, container.command: [echo, not done] } }]

- id: nightly-cronjob
  number: 15
  lesson: jobs
  step: schedules
  teaches: [concurrencyPolicy, successfulJobsHistoryLimit]
  minutes: 4
  values: { name: *jobs, hour: { from: 1, to: 5 }, minute: [10, 15, 30, 45], kept: [2, 4, 5] }
  title: { en: A nightly CronJob, ko: 매일 밤 실행하는 크론잡 }
  text:
    en: "Create a CronJob `{{name}}` that runs `date` in `busybox` every day at 0{{hour}}:{{minute}}. A run is skipped if the one before it has not ended. It keeps {{kept}} successful Jobs."
    ko: "매일 0{{hour}}:{{minute}}에 `busybox`에서 `date`를 실행하는 크론잡 `{{name}}`을(를) 만드세요. 앞선 실행이 끝나지 않았으면 이번 실행은 건너뛰고, 성공한 잡은 {{kept}}개를 남깁니다."
  checks:
    - id: schedule
      cel: object.spec.schedule.matches('^ *{{minute}} +0?{{hour}} +([*?]|[*]/1|1-31) +([*?]|[*]/1|1-12) +([*?]|[*]/1|0-6) *$') && !object.spec.suspend
      of: cronjobs.batch/{{name}}
      text: { en: "It runs every day at 0{{hour}}:{{minute}}", ko: "매일 0{{hour}}:{{minute}}에 실행됩니다" }
    - id: command
      cel: >-
        object.spec.jobTemplate.spec.template.spec.containers.exists(c, c.image.matches('(^|/)busybox(:(1[.0-9]*|latest|stable|musl|glibc|uclibc)(-[a-z]+)?)?(@.+)?$')
        && [(c.?command.orValue([]) + c.?args.orValue([])).filter(word, !word.endsWith('busybox'))].all(words, !words[0].contains(' ')
        && (words[0].matches('(^|/)a?sh$') && words.exists(word, word.matches('^-[a-z]*c'))
        ? words.filter(word, !word.startsWith('-'))[1] : words.join(' '))
        .matches(r'(^|[;&(`\n])\s*(exec +)?(\S*/)?date\b')))
      of: cronjobs.batch/{{name}}
      text: { en: "It runs `date` in `busybox`", ko: "`busybox`에서 `date`를 실행합니다" }
    - id: policy
      object: cronjobs.batch/{{name}}
      equals: { spec.concurrencyPolicy: Forbid, spec.successfulJobsHistoryLimit: "{{kept}}" }
      text: { en: "It skips a run if needed, and keeps {{kept}} Jobs", ko: "겹치는 실행은 건너뛰고 잡 {{kept}}개를 남깁니다" }
  hints:
    - { en: "`kubectl create cronjob` takes a schedule: minute, hour, day, month, weekday.", ko: "`kubectl create cronjob`의 스케줄은 분, 시, 일, 월, 요일 순서입니다." }
    - { en: "Then set `concurrencyPolicy` and `successfulJobsHistoryLimit`.", ko: "그다음 `concurrencyPolicy`와 `successfulJobsHistoryLimit`을 정하세요." }
  result:
    en: "The time is that of the controller manager, unless `timeZone` names another zone."
    ko: "`timeZone`을 적지 않으면 컨트롤러 매니저의 시간대를 따릅니다."
  solution:
    - kubectl create cronjob {{name}} --image=busybox --schedule="{{minute}} {{hour}} * * *" -- date
    - &forbid { edit: "cronjob {{name}}", set: { spec.concurrencyPolicy: Forbid, spec.successfulJobsHistoryLimit: "{{kept}}" } }
  otherSolution:
    - kubectl create cronjob {{name}} --image=busybox:1.36 --schedule="{{minute}} 0{{hour}} * * ?" -- sh -c date
    - *forbid
  shortCut:
    - kubectl create cronjob {{name}} --image=busybox --schedule="{{minute}} {{hour}} * * *" -- echo date
    - *forbid

- id: find-cronjob-output
  number: 16
  lesson: jobs
  step: write
  teaches: [--from=cronjob/]
  minutes: 3
  values: { name: *jobs, rows: { from: 10000, to: 99998 } }
  start:
    - { make: ConfigMap ledger, data.last: "{{string rows}}" }
    - apiVersion: batch/v1
      kind: CronJob
      metadata: { name: "{{name}}" }
      spec:
        schedule: 0 4 1 1 *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: app
                    image: busybox:1.36
                    command: [sh, -c, 'echo "receipt $((last + 1))"']
                    envFrom: [{ configMapRef: { name: ledger } }]
  title: { en: Run a CronJob now, ko: 크론잡 바로 실행하기 }
  text:
    en: "The CronJob `{{name}}` runs once a year. Run it now, and find out the number of the receipt that it prints."
    ko: "크론잡 `{{name}}`은(는) 1년에 한 번 실행됩니다. 지금 실행해서, 출력되는 영수증(receipt) 번호를 알아내세요."
  checks:
    - { id: ran, cel: "objects.exists(j, j.status.succeeded > 0)", of: jobs.batch, text: { en: A Job has succeeded, ko: 잡이 성공했습니다 } }
    - { id: answer, answer: pods, is: "{{next rows}}", text: { en: The number of the receipt, ko: 영수증 번호 } }
  hints:
    - { en: A CronJob is a template for Jobs., ko: 크론잡은 잡을 만드는 템플릿입니다. }
    - { en: "`kubectl create job` has `--from`. Then read the Job's log.", ko: "`kubectl create job`에는 `--from`이 있습니다. 그다음 잡의 로그를 읽으세요." }
  result:
    en: This is the way to try a CronJob without changing its schedule.
    ko: 스케줄을 건드리지 않고 크론잡을 테스트하는 방법입니다.
  solution: ["kubectl create job now --from=cronjob/{{name}}", kubectl logs job/now]
  shortCut: ["kubectl create job now --from=cronjob/{{name}}"]

- id: agent-on-each-node
  number: 17
  lesson: daemonset
  step: why-daemonsets
  teaches: [DaemonSet]
  minutes: 4
  values: { name: [agent, watcher, collector, sensor], tag: ["1.26", "1.27"] }
  title: { en: One for each node, ko: 노드마다 하나씩 }
  text:
    en: "Each node that takes pods needs exactly one pod of `nginx:{{tag}}`, also a node that joins later. Create the workload that fits, and call it `{{name}}`."
    ko: "파드를 받는 노드마다 `nginx:{{tag}}` 파드가 정확히 하나씩 있어야 합니다. 나중에 추가되는 노드도 마찬가지입니다. 알맞은 워크로드를 `{{name}}`(이)라는 이름으로 만드세요."
  checks:
    - id: kind
      cel: >-
        objects.exists(d, d.metadata.name == '{{name}}' && d.spec.template.spec.containers.exists(c, c.image.matches('(^|/)nginx:{{tag}}$')))
      of: daemonsets.apps
      text: { en: "`{{name}}` is of the right kind, with this image", ko: "`{{name}}`의 종류와 이미지가 맞습니다" }
      unmet: { en: "No workload that follows the nodes has this name and image.", ko: "노드 수를 따라가는 워크로드 중에 이 이름과 이미지를 가진 것이 없습니다." }
    - id: ready
      cel: >-
        objects.exists(d, d.metadata.name == '{{name}}' && d.status.numberReady > 0 && d.status.numberReady == d.status.desiredNumberScheduled
        && !has(d.spec.template.spec.nodeName) && !('kubernetes.io/hostname' in d.spec.template.spec.?nodeSelector.orValue({}))
        && d.status.numberReady >= size(others.filter(n, n.spec.?taints.orValue([]).all(t, t.effect == 'PreferNoSchedule'))))
      of: daemonsets.apps
      with: nodes
      text: { en: Its pod is ready on each node, ko: 노드마다 파드가 준비되었습니다 }
      unmet: { en: "Some node has no ready pod of such a workload.", ko: "그런 워크로드의 준비된 파드가 없는 노드가 있습니다." }
  hints:
    - { en: "No number of `replicas` follows the nodes. `kubectl api-resources --api-group=apps` lists the choices.", ko: "`replicas`로는 노드 수를 따라갈 수 없습니다. `kubectl api-resources --api-group=apps`에서 골라 보세요." }
    - { en: "Take a Deployment's manifest, make its kind `DaemonSet`, and remove `replicas` and `strategy`.", ko: "디플로이먼트의 매니페스트에서 종류를 `DaemonSet`으로 바꾸고 `replicas`와 `strategy`를 지우세요." }
  result:
    en: A DaemonSet leaves out nodes whose taints it does not tolerate.
    ko: 테인트가 붙은 노드는 맞는 톨러레이션이 없으면 건너뜁니다.
  solution: [{ apply: { make: "DaemonSet {{name}}", container.image: "nginx:{{tag}}" } }]
  shortCut: ["kubectl create deployment {{name}} --image=nginx:{{tag}} --replicas=3"]

- id: init-container
  number: 18
  lesson: sidecars
  step: stuck
  teaches: [initContainers, volumeMounts]
  minutes: 5
  values: { name: *names, word: [open, welcome, ready, hello], number: { from: 10, to: 99 } }
  start:
    - make: Deployment {{name}}
      pod.volumes: [{ name: pages, emptyDir: {} }]
      container.volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
  title: { en: Add an init container, ko: 초기화 컨테이너 추가하기 }
  text:
    en: "The Deployment `{{name}}` serves an empty volume. Add an init container that writes `{{word}}-{{number}}` into `index.html` on this volume."
    ko: "디플로이먼트 `{{name}}`은(는) 빈 볼륨의 내용을 웹으로 제공합니다. 이 볼륨의 `index.html`에 `{{word}}-{{number}}`을(를) 쓰는 초기화 컨테이너를 추가하세요."
  checks:
    - id: spec
      cel: size(object.spec.template.spec.initContainers) > 0
      of: deployments.apps/{{name}}
      text: { en: There is an init container, ko: 초기화 컨테이너가 있습니다 }
      unmet: { en: "The template has no init container.", ko: "템플릿에 초기화 컨테이너가 없습니다." }
    - id: page
      exec: grep -w {{word}}-{{number}} /usr/share/nginx/html/index.html
      from: app={{name}}
      container: app
      contains: "{{word}}-{{number}}"
      text: { en: nginx has the page, ko: nginx에 그 페이지가 있습니다 }
      unmet: { en: "In the running pod, index.html is missing or has another text.", ko: "실행 중인 파드에 index.html이 없거나 내용이 다릅니다." }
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
    - { en: "`initContainers` goes beside `containers`, and has the same fields.", ko: "`initContainers`는 `containers` 옆에 쓰고 필드도 같습니다." }
    - { en: "It has to mount `pages` too. `>` needs a shell: `sh -c`.", ko: "초기화 컨테이너도 `pages`를 마운트해야 합니다. `>`를 쓰려면 `sh -c`가 필요합니다." }
  result:
    en: The app starts only when each init container has succeeded. They share volumes, but no other files.
    ko: 초기화 컨테이너가 모두 성공해야 앱이 시작됩니다. 볼륨만 함께 쓰고 다른 파일은 따로입니다.
  solution:
    - edit: deployment {{name}}
      set:
        pod.initContainers:
          - { name: prepare, image: busybox, command: [sh, -c, "echo {{word}}-{{number}} > /work/index.html"], volumeMounts: [{ name: pages, mountPath: /work }] }
  shortCut:
    - edit: deployment {{name}}
      set: { pod.initContainers: [{ name: prepare, image: busybox, command: [sh, -c, "echo {{word}}-{{number}} > /tmp/index.html"] }] }

- id: sidecar
  number: 19
  lesson: pods
  step: complete
  teaches: [volumeMounts, mountPath]
  minutes: 5
  values: { name: [meter, gauge, counter], file: [status.txt, level.txt, now.txt] }
  start:
    - make: Deployment {{name}}
      run: while true; do echo "measured at $(date)" > /out/{{file}}; sleep 30; done
      pod.volumes: [{ name: out, emptyDir: {} }]
      container.volumeMounts: [{ name: out, mountPath: /out }]
  title: { en: Add a sidecar, ko: 사이드카 붙이기 }
  text:
    en: "The app of the Deployment `{{name}}` writes `/out/{{file}}`, but has no server. Add an `nginx` sidecar that serves this file at `/{{file}}` on port 80. nginx serves the directory `/usr/share/nginx/html`."
    ko: "디플로이먼트 `{{name}}`의 앱은 `/out/{{file}}` 파일을 쓰지만 서버가 없습니다. 이 파일을 80번 포트의 `/{{file}}` 경로로 제공하는 `nginx` 사이드카를 추가하세요. nginx는 `/usr/share/nginx/html` 디렉터리의 파일을 제공합니다."
  checks:
    - id: spec
      cel: >-
        (object.spec.template.spec.containers + object.spec.template.spec.?initContainers.orValue([])).exists(c, c.name != 'app' && c.image.contains('nginx'))
      of: deployments.apps/{{name}}
      text: { en: The pod has an nginx beside the app, ko: 파드에 앱과 함께 nginx가 있습니다 }
      unmet: { en: "The template has no second container with the image nginx.", ko: "템플릿에 이미지가 nginx인 두 번째 컨테이너가 없습니다." }
    - id: served
      exec: wget -q -O - http://127.0.0.1/{{file}}
      from: app={{name}}
      container: app
      contains: measured at
      text: { en: "It serves the app's file", ko: nginx가 앱의 파일을 제공합니다 }
      unmet: { en: "A request for /{{file}} on port 80 did not return the file.", ko: "80번 포트로 /{{file}} 경로를 요청했지만 파일을 받지 못했습니다." }
  hints:
    - { en: Containers of a pod share files only through a volume., ko: 한 파드의 컨테이너끼리도 파일은 볼륨으로만 공유할 수 있습니다. }
    - { en: "Mount the volume `out` in the new container, at the directory that nginx serves.", ko: "새 컨테이너에서 볼륨 `out`을 nginx가 제공하는 디렉터리에 마운트하세요." }
  result:
    en: "A sidecar can also go in `initContainers`, with `restartPolicy: Always`. It then starts before the app and ends after it."
    ko: "사이드카는 `initContainers`에 `restartPolicy: Always`로 적을 수도 있습니다. 그러면 앱보다 먼저 시작하고 나중에 끝납니다."
  solution:
    - edit: deployment {{name}}
      set: { pod.containers.1: &server { name: server, image: nginx, volumeMounts: [{ name: out, mountPath: /usr/share/nginx/html }] } }
  otherSolution:
    - { edit: "deployment {{name}}", set: { pod.initContainers: [{ <<: *server, restartPolicy: Always }] } }
  shortCut:
    - { edit: "deployment {{name}}", set: { pod.containers.1: { name: server, image: nginx } } }

- id: claim-for-data
  cka: cka-storage
  number: 20
  lesson: volumes
  step: survive
  teaches: [claimName, mountPath]
  minutes: 5
  values: { name: [notes, uploads, archive], size: [100Mi, 200Mi, 512Mi], path: [/data, /srv/files, /var/store] }
  start: [{ make: "Deployment {{name}}" }]
  title: { en: Persistent storage with a PVC, ko: PVC 사용하기 }
  text:
    en: "Create a PersistentVolumeClaim `{{name}}-data` for {{size}} of the default class, `ReadWriteOnce`. Mount it at `{{path}}` in the Deployment `{{name}}`."
    ko: "기본 클래스에서 {{size}}을(를) `ReadWriteOnce`로 요청하는 퍼시스턴트볼륨클레임(PVC) `{{name}}-data`를 만드세요. 디플로이먼트 `{{name}}`의 `{{path}}`에 마운트합니다."
  checks:
    - id: size
      object: persistentvolumeclaims/{{name}}-data
      equals: { spec.resources.requests.storage: "{{size}}" }
      text: { en: "The PVC requests {{size}}", ko: "PVC가 {{size}}을(를) 요청합니다" }
    - id: claim
      after: size
      cel: object.spec.accessModes == ['ReadWriteOnce'] && object.status.phase == 'Bound'
      of: persistentvolumeclaims/{{name}}-data
      text: { en: The PVC is as described and bound, ko: PVC가 조건에 맞고 바인딩되었습니다 }
      unmet: { en: "The PVC has another access mode, or is not bound. It is bound only when a pod uses it.", ko: "PVC의 접근 모드가 다르거나 아직 바인딩되지 않았습니다. 파드가 사용해야 바인딩됩니다." }
    - id: spec
      after: claim
      cel: >-
        [object.spec.template.spec].all(p, p.volumes.exists(v, v.persistentVolumeClaim.claimName == '{{name}}-data'
        && p.containers[0].volumeMounts.exists(m, m.name == v.name && m.mountPath in ['{{path}}', '{{path}}/'])))
      of: deployments.apps/{{name}}
      text: { en: "It is mounted at `{{path}}`", ko: "`{{path}}`에 마운트되었습니다" }
      unmet: { en: "The container has no volume of this PVC at {{path}}.", ko: "컨테이너의 {{path}}에 이 PVC의 볼륨이 없습니다." }
    - *rolledOut
  hints:
    - { en: "A PVC needs a manifest. It stays Pending until a pod uses it.", ko: PVC는 매니페스트로 만듭니다. 파드가 쓰기 전까지는 Pending입니다. }
    - { en: "The pod names the PVC in `volumes`, and the container names this volume in `volumeMounts`.", ko: "파드의 `volumes`에 PVC를 적고, 컨테이너의 `volumeMounts`에 그 볼륨을 적습니다." }
  result:
    en: The PVC outlives the pods and the Deployment.
    ko: PVC는 파드와 디플로이먼트를 지워도 남습니다.
  solution:
    - &claim { apply: { make: "PersistentVolumeClaim {{name}}-data", spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: "{{size}}" } } } } }
    - edit: deployment {{name}}
      set:
        pod.volumes: &volumes [{ name: data, persistentVolumeClaim: { claimName: "{{name}}-data" } }]
        container.volumeMounts: [{ name: data, mountPath: "{{path}}" }]
  shortCut: [*claim, { edit: "deployment {{name}}", set: { pod.volumes: *volumes } }]

- id: scratch-volume
  number: 21
  lesson: pods
  step: complete
  teaches: [medium, sizeLimit]
  minutes: 3
  values: { name: *names, size: [16Mi, 32Mi, 64Mi], path: [/cache, /scratch, /var/work] }
  start: [{ make: "Deployment {{name}}" }]
  title: { en: Scratch space in memory, ko: 메모리에 두는 임시 공간 }
  text:
    en: "Give the Deployment `{{name}}` a volume at `{{path}}` that ends with the pod, is held in memory, and is limited to {{size}}."
    ko: "디플로이먼트 `{{name}}`의 `{{path}}`에 볼륨을 붙이세요. 파드와 함께 사라지고, 메모리에 있으며, 크기는 {{size}}까지여야 합니다."
  checks:
    - id: spec
      cel: >-
        [object.spec.template.spec].all(p, p.volumes.exists(v, v.emptyDir.medium == 'Memory'
        && quantity(v.emptyDir.sizeLimit).compareTo(quantity('{{size}}')) == 0
        && p.containers[0].volumeMounts.exists(m, m.name == v.name && m.mountPath in ['{{path}}', '{{path}}/'])))
      of: deployments.apps/{{name}}
      text: { en: "Such a volume is mounted at `{{path}}`", ko: "그런 볼륨이 `{{path}}`에 마운트되었습니다" }
      unmet: { en: "{{path}} has no volume, or one that is not in memory or has another limit.", ko: "{{path}}에 볼륨이 없거나, 메모리에 있지 않거나, 크기 제한이 다릅니다." }
    - *rolledOut
  hints:
    - { en: "Read `kubectl explain pod.spec.volumes.emptyDir`.", ko: "`kubectl explain pod.spec.volumes.emptyDir`을 읽어 보세요." }
    - { en: "It needs `medium` and `sizeLimit`, and the container needs `volumeMounts`.", ko: "`medium`과 `sizeLimit`, 그리고 컨테이너의 `volumeMounts`가 필요합니다." }
  result:
    en: "Files there survive a restart of the container, and count as its memory."
    ko: 여기에 쓴 파일은 컨테이너가 재시작해도 남고, 컨테이너의 메모리 사용량에 들어갑니다.
  solution:
    - edit: deployment {{name}}
      set:
        pod.volumes: [{ name: scratch, emptyDir: { medium: Memory, sizeLimit: "{{size}}" } }]
        container.volumeMounts: &scratch [{ name: scratch, mountPath: "{{path}}" }]
  shortCut:
    - { edit: "deployment {{name}}", set: { pod.volumes: [{ name: scratch, emptyDir: { sizeLimit: "{{size}}" } }], container.volumeMounts: *scratch } }

- id: find-file-in-volume
  number: 22
  lesson: pods
  step: two-in-one
  teaches: [kubectl exec, -c]
  minutes: 3
  values: { name: [kiosk, till, desk], path: [/var/spool/in, /srv/drop, /opt/tray], number: { from: 10000, to: 99998 } }
  start:
    - make: Pod {{name}}
      pod.volumes: [{ name: inbox, emptyDir: {} }]
      pod.initContainers:
        - { name: deliver, image: "busybox:1.36", command: [sh, -c, "echo $(({{number}} + 1)) > /out/order"], volumeMounts: [{ name: inbox, mountPath: /out }] }
      pod.containers.1: { name: clerk, image: "busybox:1.36", command: [sleep, infinity], volumeMounts: [{ name: inbox, mountPath: "{{path}}" }] }
  title: { en: In which container?, ko: 어느 컨테이너에 있을까 }
  text:
    en: "The pod `{{name}}` has a volume `inbox` with a file `order`. Find out the number in this file."
    ko: "파드 `{{name}}`의 볼륨 `inbox`에 `order` 파일이 있습니다. 이 파일에 적힌 숫자를 알아내세요."
  checks:
    - { id: answer, answer: pods, is: "{{next number}}", text: { en: The number in the file, ko: 파일에 적힌 숫자 } }
  hints:
    - { en: "`kubectl describe pod` shows the mounts of each container.", ko: "`kubectl describe pod`에 컨테이너마다 마운트가 나옵니다." }
    - { en: "`kubectl exec` takes the first container, unless `-c` names another.", ko: "`kubectl exec`는 `-c`로 고르지 않으면 첫 컨테이너에 들어갑니다." }
  result:
    en: Each container chooses whether it mounts a volume, and where.
    ko: 볼륨을 마운트할지, 어디에 할지는 컨테이너마다 따로 정합니다.
  solution: ["kubectl describe pod {{name}}", "kubectl exec {{name}} -c clerk -- cat {{path}}/order"]
  shortCut: ["kubectl describe pod {{name}}"]
