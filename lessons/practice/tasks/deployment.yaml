- id: create-deployment
  number: 1
  lesson: first-app
  minutes: 2
  values:
    name: [web, front, pages, gallery]
    replicas: { from: 2, to: 4 }
    tag: ["1.25", "1.26", "1.27"]
  title: { en: Run an app, ko: 앱 실행하기 }
  text:
    en: "Make a Deployment `{{name}}` with {{replicas}} pods of the image `nginx:{{tag}}`."
    ko: "이미지 `nginx:{{tag}}`의 파드 {{replicas}}개를 실행하는 디플로이먼트 `{{name}}`을(를) 만드세요."
  checks:
    - id: image
      cel: object.spec.template.spec.containers.exists(c, c.image.endsWith('nginx:{{tag}}'))
      of: deployments.apps/{{name}}
      text: { en: "`{{name}}` runs `nginx:{{tag}}`", ko: "`{{name}}`이(가) `nginx:{{tag}}`을(를) 실행합니다" }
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
