- id: command-path
  number: 5
  title: { en: Wrong path of a command, ko: 잘못된 명령 경로 }
  lesson: pods
  reason: crash-no-start
  stage: 6
  kind: Deployment
  field: container.command.0
  becomes: "/opt/bin/{{was}}"
  look: events
  hint:
    en: "Does the image of `{{name}}` have the program that `command` names, in that directory?"
    ko: "`command`에 적힌 프로그램이 `{{name}}` 이미지의 그 디렉터리에 있나요?"
  cause:
    en: "The image has no `{{wrong}}`, so the container never started. Without a directory, `{{was}}` is found on the PATH."
    ko: "이미지에 `{{wrong}}`이(가) 없어서 컨테이너가 시작조차 못 했습니다. 경로 없이 `{{was}}`만 적으면 PATH에서 찾습니다."

- id: script-typo
  number: 6
  title: { en: Typo in a script, ko: 스크립트 오타 }
  lesson: pods
  reason: crash-no-command
  stage: 6
  kind: Deployment
  field: container.args.0
  replace: exec nginx
  with: exec ngnix
  look: logs
  hint:
    en: "The log of `{{name}}` names a command that was not found. It is in the container's `args`."
    ko: "`{{name}}`의 로그에 찾지 못한 명령이 나옵니다. 그 명령은 컨테이너의 `args`에 있습니다."
  cause:
    en: "The script ran `ngnix` instead of `nginx`. The shell exited with 127, and was restarted again and again."
    ko: "스크립트가 `nginx` 대신 `ngnix`를 실행했습니다. 셸이 127로 끝나고 계속 재시작되었습니다."

- id: left-asleep
  number: 7
  title: { en: Leftover sleep command, ko: 지우지 않은 대기 명령 }
  lesson: probes
  reason: not-ready
  stage: 7
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.command
  isNew: true
  becomes: [sleep, "86400"]
  look: events
  hint:
    en: "The container of `{{name}}` runs, but its log is empty. Which program runs in it?"
    ko: "`{{name}}`의 컨테이너는 실행 중인데 로그가 비어 있습니다. 안에서 어떤 프로그램이 돌고 있나요?"
  cause:
    en: "Somebody left `sleep` as the `command`. It replaces the image's own, so nginx never started."
    ko: "누군가 `command`에 `sleep`을 남겨 두었습니다. `command`는 이미지의 명령을 대신하므로 nginx가 시작되지 않았습니다."

- id: ends-at-once
  number: 8
  title: { en: Container exits at once, ko: 바로 종료되는 컨테이너 }
  lesson: jobs
  reason: crash-done
  stage: 6
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.args
  isNew: true
  becomes: [nginx, -v]
  look: events
  hint:
    en: "The container of `{{name}}` exits with code 0. What was it told to do?"
    ko: "`{{name}}`의 컨테이너는 종료 코드 0으로 끝납니다. 무엇을 하라고 적혀 있나요?"
  cause:
    en: "With these `args`, nginx printed its version and exited. A Deployment restarts a container even if it exits successfully."
    ko: "이 `args` 때문에 nginx가 버전만 출력하고 끝났습니다. 디플로이먼트는 정상 종료한 컨테이너도 다시 시작합니다."

- id: init-fails
  number: 9
  title: { en: Failing init container, ko: 초기화 컨테이너 실패 }
  lesson: pods
  reason: crash-no-command
  stage: 3
  kind: Deployment
  field: pod.initContainers.*.args.0
  replace: touch
  with: tuoch
  shortCut: [{ edit: "deployment {{name}}", set: { pod.initContainers: null, container.readinessProbe.exec.command.1: /work/index.html } }]
  look: logs
  hint:
    en: "A status that begins with `Init:` is about an init container. Read `kubectl logs deploy/{{name}} -c {{container}}`."
    ko: "`Init:`으로 시작하는 상태는 초기화 컨테이너의 상태입니다. `kubectl logs deploy/{{name}} -c {{container}}`을(를) 읽어 보세요."
  cause:
    en: "The init container ran `tuoch` instead of `touch`. The other containers start only after it has succeeded."
    ko: "초기화 컨테이너가 `touch` 대신 `tuoch`를 실행했습니다. 다른 컨테이너는 초기화 컨테이너가 성공해야 시작합니다."

- id: nginx-daemon
  number: 87
  title: { en: nginx in the background, ko: 백그라운드로 실행한 nginx }
  lesson: pods
  reason: nginx-daemon
  stage: 6
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.command
  isNew: true
  becomes: [nginx]
  otherRepair: [{ edit: "deployment {{name}}", set: { container.args: [-g, daemon off;] } }]
  look: events
  hint:
    en: "The container of `{{name}}` exits with code 0, though nginx has started. Which arguments of the image does its `command` drop?"
    ko: "nginx가 시작되었는데도 `{{name}}`의 컨테이너는 종료 코드 0으로 끝납니다. `command` 때문에 이미지의 어떤 인자가 빠졌나요?"
  cause:
    en: "Without `-g 'daemon off;'`, nginx moves to the background. A container ends with its first process."
    ko: "`-g 'daemon off;'`가 없으면 nginx는 백그라운드로 넘어갑니다. 컨테이너는 첫 프로세스가 끝나면 함께 끝납니다."

- id: one-string
  number: 88
  title: { en: Command and arguments in one string, ko: 한 문자열로 쓴 명령과 인자 }
  lesson: pods
  reason: command-one-string
  stage: 6
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.command
  isNew: true
  becomes: ["nginx -g 'daemon off;'"]
  look: events
  hint:
    en: "What exactly is the name of the program that `{{name}}` can't find?"
    ko: "`{{name}}`이(가) 찾지 못하는 프로그램의 이름은 정확히 무엇인가요?"
  cause:
    en: "No shell splits `command` at its spaces. The program and each argument need an item of their own."
    ko: "`command`는 셸을 거치지 않으므로 공백에서 나뉘지 않습니다. 프로그램과 인자를 각각 별도의 항목으로 적어야 합니다."
