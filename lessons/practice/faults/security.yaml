- id: no-user
  number: 66
  title: { en: runAsNonRoot without a user, ko: 사용자를 지정하지 않은 runAsNonRoot }
  lesson: security-context
  step: non-root
  reason: runs-as-root
  stage: 5
  kind: Deployment
  field: pod.securityContext.runAsUser
  becomes: null
  shortCut: [{ edit: "deployment {{name}}", set: { pod.securityContext: {} } }]
  look: events
  hint:
    en: "`{{name}}` must not run as root. As which user does its image run if nobody names another?"
    ko: "`{{name}}`은(는) root로 실행하면 안 됩니다. 따로 정하지 않으면 이미지는 어느 사용자로 실행되나요?"
  cause:
    en: "The image runs as root, and `runAsNonRoot` only rejects that. `runAsUser` chooses another user; any number above 0 works."
    ko: "이미지는 root로 실행되고 `runAsNonRoot`는 그것을 거부할 뿐입니다. 다른 사용자는 `runAsUser`로 정하며, 0보다 큰 수면 됩니다."

- id: container-root
  number: 67
  title: { en: Container set to run as root, ko: root로 지정된 컨테이너 }
  lesson: security-context
  step: non-root
  reason: runs-as-root
  stage: 5
  apps: [bank]
  kind: Deployment
  field: container.securityContext.runAsUser
  isNew: true
  becomes: 0
  shortCut: [{ edit: "deployment {{name}}", set: { pod.securityContext: {} } }]
  look: events
  hint:
    en: "`{{name}}` has a `securityContext` for the pod and one for the container. Which one wins?"
    ko: "`{{name}}`에는 파드의 `securityContext`와 컨테이너의 `securityContext`가 있습니다. 어느 쪽이 우선하나요?"
  cause:
    en: "The container's `runAsUser: 0` overruled the pod's user, and `runAsNonRoot` rejected it."
    ko: "컨테이너의 `runAsUser: 0`이 파드의 사용자보다 우선했고, `runAsNonRoot`가 이를 거부했습니다."

- id: read-only-mount
  number: 68
  title: { en: Read-only mount, ko: 읽기 전용 마운트 }
  lesson: volumes
  reason: write-read-only
  stage: 6
  apps: [bank]
  kind: Deployment
  field: container.volumeMounts.0.readOnly
  isNew: true
  becomes: true
  look: logs
  hint:
    en: "`{{name}}` can't write its page. The root file system has to stay read-only, but what about the volume?"
    ko: "`{{name}}`이(가) 페이지를 쓰지 못합니다. 루트 파일 시스템은 읽기 전용이어야 하지만, 볼륨은 어떤가요?"
  cause:
    en: "The volume was mounted read-only too. With a read-only root, a program needs a volume that it can write to."
    ko: "볼륨까지 읽기 전용으로 마운트되었습니다. 루트가 읽기 전용이면 프로그램이 쓸 수 있는 볼륨이 필요합니다."

- id: nginx-user
  number: 75
  title: { en: nginx as a user who can't write, ko: 쓰기 권한 없이 실행한 nginx }
  lesson: security-context
  step: user
  reason: write-denied
  stage: 6
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.securityContext
  isNew: true
  becomes: { runAsNonRoot: true, runAsUser: 1000 }
  repair: &writable
    - edit: deployment {{name}}
      set:
        pod.volumes.1: { name: cache, emptyDir: {} }
        pod.volumes.2: { name: run, emptyDir: {} }
        container.volumeMounts.1: { name: cache, mountPath: /var/cache/nginx }
        container.volumeMounts.2: { name: run, mountPath: /var/run }
  shortCut: [{ edit: "deployment {{name}}", set: { container.securityContext: null } }]
  keeps:
    - id: not-root
      cel: >-
        object.spec.template.spec.containers[0].?securityContext.?runAsNonRoot.orValue(object.spec.template.spec.?securityContext.?runAsNonRoot.orValue(false))
      of: deployments.apps/{{name}}
      text:
        en: "`{{name}}` must not run as root. Keep `runAsNonRoot: true`."
        ko: "`{{name}}`은(는) root로 실행하면 안 됩니다. `runAsNonRoot: true`를 그대로 두세요."
  look: logs
  hint:
    en: "`{{name}}` has to run without root. Which directories does nginx write to, and which kind of volume may every user write to?"
    ko: "`{{name}}`은(는) root가 아닌 사용자로 실행해야 합니다. nginx는 어느 디렉터리에 쓰나요? 누구나 쓸 수 있는 볼륨은 무엇인가요?"
  cause:
    en: "In the image `nginx`, only root may write to `/var/cache/nginx` and `/var/run`. Mount an `emptyDir` on each, or use `nginxinc/nginx-unprivileged`, which listens on 8080."
    ko: "`nginx` 이미지의 `/var/cache/nginx`와 `/var/run`에는 root만 쓸 수 있습니다. 두 곳에 `emptyDir`를 마운트하거나, 8080번 포트를 쓰는 `nginxinc/nginx-unprivileged` 이미지를 사용하세요."

- id: nginx-read-only
  number: 76
  title: { en: nginx on a read-only root, ko: 읽기 전용 파일 시스템의 nginx }
  lesson: security-context
  step: read-only
  reason: write-read-only
  stage: 6
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.securityContext
  isNew: true
  becomes: { readOnlyRootFilesystem: true }
  repair: *writable
  shortCut: [{ edit: "deployment {{name}}", set: { container.securityContext: null } }]
  keeps:
    - id: read-only
      cel: >-
        object.spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
      of: deployments.apps/{{name}}
      text:
        en: "`{{name}}` has to keep `readOnlyRootFilesystem: true`."
        ko: "`{{name}}`의 `readOnlyRootFilesystem: true`는 그대로 두어야 합니다."
  look: logs
  hint:
    en: "The root file system of `{{name}}` has to stay read-only. Give nginx a volume wherever it fails to write."
    ko: "`{{name}}`의 루트 파일 시스템은 읽기 전용이어야 합니다. nginx가 쓰지 못하는 곳마다 볼륨을 마운트하세요."
  cause:
    en: "Even a static site writes: temporary files to `/var/cache/nginx`, and its process ID to `/var/run`. With a read-only root, each needs an `emptyDir`."
    ko: "정적 사이트도 파일을 씁니다. 임시 파일은 `/var/cache/nginx`에, 프로세스 ID는 `/var/run`에 쓰므로, 루트가 읽기 전용이면 두 곳에 `emptyDir`가 필요합니다."

- id: nginx-capabilities
  number: 77
  title: { en: nginx without its capabilities, ko: 캐퍼빌리티가 부족한 nginx }
  lesson: security-context
  step: powers
  reason: capability-missing
  stage: 6
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.securityContext
  isNew: true
  becomes: { capabilities: { drop: [ALL] } }
  repair: [{ edit: "deployment {{name}}", set: { container.securityContext.capabilities.add: [CHOWN, SETGID, SETUID] } }]
  shortCut: [{ edit: "deployment {{name}}", set: { container.securityContext: null } }]
  keeps:
    - id: few-capabilities
      cel: >-
        [object.spec.template.spec.containers[0].securityContext].all(s, 'ALL' in s.capabilities.drop
        && !('ALL' in s.capabilities.?add.orValue([])) && !s.?privileged.orValue(false))
      of: deployments.apps/{{name}}
      text:
        en: "Keep `drop: [ALL]` in `{{name}}`, and add only the capabilities that it needs."
        ko: "`{{name}}`의 `drop: [ALL]`은 그대로 두고, 꼭 필요한 캐퍼빌리티만 추가하세요."
  look: logs
  hint:
    en: "`{{name}}` runs as root, and still an operation is not permitted. Each system call that the log names has a capability of the same name."
    ko: "`{{name}}`은(는) root로 실행되는데도 작업이 거부됩니다. 로그에 나온 시스템 콜마다 같은 이름의 캐퍼빌리티(capability)가 있습니다."
  cause:
    en: "nginx starts as root, and hands its directories and workers to another user. That needs the capabilities `CHOWN`, `SETGID` and `SETUID`."
    ko: "nginx는 root로 시작한 뒤 디렉터리와 워커를 다른 사용자에게 넘깁니다. 여기에 `CHOWN`, `SETGID`, `SETUID` 캐퍼빌리티가 필요합니다."
