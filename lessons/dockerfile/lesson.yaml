id: dockerfile
added: 2
needsSuccess: true
namespace: dockerfile
resources:
  - dockercontainers.lab.drydock.dev/greet
  - dockercontainers.lab.drydock.dev/peek
  - dockercontainers.lab.drydock.dev/report
  - dockercontainers.lab.drydock.dev/minisite
  - dockerimages.lab.drydock.dev -l name=greeter,place=machine
  - dockerimages.lab.drydock.dev/machine:report:latest
  - dockerimages.lab.drydock.dev/machine:minisite:latest
steps:
  - id: guess
    type: predict
    view: docker
    options: [replaced, appended, program]
    right: replaced
  - id: instructions
    type: do
    about: dockerimages.lab.drydock.dev/machine:greeter:latest
    guess: guess
    files: [files/greeter/Dockerfile, files/greeter/greet.sh]
    commands:
      - { run: docker build -t greeter files/greeter, hasButton: true }
      - docker run --name greet greeter Mina
    checks:
      - { id: built, object: "dockerimages.lab.drydock.dev/machine:greeter:latest" }
      - { id: ran, object: dockercontainers.lab.drydock.dev/greet, equals: { status.command: sh greet.sh Mina, status.exitCode: 0 } }
  - id: start-command
    type: read
  - id: variables
    type: observe
    about: dockerimages.lab.drydock.dev/machine:greeter:next
    commands:
      - docker build -t greeter:next --build-arg VERSION=2 files/greeter
      - docker run --rm -e GREETING=Hi -e VERSION=3 greeter:next
    checks:
      - { id: built, object: "dockerimages.lab.drydock.dev/machine:greeter:next" }
      - { id: version, answer: "dockerimages.lab.drydock.dev/machine:greeter:next", is: 2 }
  - id: rebuild
    type: observe
    about: dockerimages.lab.drydock.dev/machine:greeter:3
    files: [files/greeter/greet.sh]
    commands:
      - { run: "docker build -t greeter:3 files/greeter", hasButton: true }
    options: [copy, rest, all]
    right: rest
    checks:
      - { id: edited, file: files/greeter/greet.sh, contains: release }
      - { id: built, after: edited, inOrder: true, object: "dockerimages.lab.drydock.dev/machine:greeter:3" }
  - id: cache
    type: read
  - id: ignore
    type: do
    about: dockercontainers.lab.drydock.dev/peek
    files: [files/greeter/.dockerignore, files/greeter/secret.txt]
    commands:
      - { run: docker build -t greeter files/greeter, hasButton: true }
      - docker run --name peek --entrypoint cat greeter secret.txt
    checks:
      - { id: gone, object: dockercontainers.lab.drydock.dev/peek, equals: { status.image: greeter, status.command: cat secret.txt, status.exitCode: 1 } }
    mistakes:
      - { id: leaked, object: dockercontainers.lab.drydock.dev/peek, equals: { status.exitCode: 0 } }
  - id: main-process
    type: read
  - id: script
    type: repair
    about: dockercontainers.lab.drydock.dev/report
    files: [files/report/report.sh, files/report/Dockerfile]
    commands:
      - { run: docker build -t report files/report, hasButton: true }
      - docker run --name report report
    checks:
      - id: ran
        cel: object.status.exitCode == 0 && object.status.command.contains('report.sh')
        of: dockercontainers.lab.drydock.dev/report
    mistakes:
      - id: failed
        cel: object.status.state != 'running' && !(object.status.?exitCode.orValue(1) == 0 && object.status.command.contains('report.sh'))
        of: dockercontainers.lab.drydock.dev/report
  - id: production
    type: read
  - id: own
    type: do
    about: dockercontainers.lab.drydock.dev/minisite
    files: [files/site/Dockerfile, files/site/make.sh, files/site/serve.sh]
    solution: [solutions/Dockerfile]
    examples: [files/greeter/Dockerfile, production]
    ports:
      - { id: port, default: 4500, of: dockercontainers.lab.drydock.dev/minisite, to: 8080 }
    commands:
      - { run: docker build -t minisite files/site, shown: "" }
      - { run: "docker run --name minisite -p {{port}}:8080 -d minisite", shown: "" }
    checks:
      - { id: page, http: "http://localhost:{{port}}", contains: "page: built" }
      - { id: lean, after: page, http: "http://localhost:{{port}}", contains: "build tools: none" }
      - { id: mode, after: page, http: "http://localhost:{{port}}", contains: "mode: [production]" }
      - { id: user, after: page, http: "http://localhost:{{port}}", contains: "user: [1000]" }
    mistakes:
      - { id: exited, object: dockercontainers.lab.drydock.dev/minisite, equals: { status.state: exited } }
  - id: recap
    type: recap
    questions:
      - { id: when, options: [run, cmd, entrypoint], right: run }
      - { id: scenario, options: [cache, last, stage], right: stage }
