id: docker-build
resources:
  - dockercontainers.lab.drydock.dev/kubia-container
  - dockercontainers.lab.drydock.dev/typo
  - dockerimages.lab.drydock.dev/machine:kubia:latest
  - dockerimages.lab.drydock.dev/machine:typo:latest
steps:
  - id: guess
    type: predict
    view: docker
    options: [inner, outer, both]
    right: outer
  - id: recipe
    type: read
    covers: [dockerfile]
  - id: build
    type: do
    rows: 18
    about: dockerimages.lab.drydock.dev/machine:kubia:latest
    ask:
      - { id: greeting, pattern: "[A-Za-z가-힣]{2,12}" }
    files: [files/app.js, files/Dockerfile]
    commands:
      - docker build -t kubia files
    checks:
      - { id: edited, file: files/app.js, contains: "{{greeting}}", lacks: "You've hit" }
      - { id: image, after: edited, inOrder: true, object: "dockerimages.lab.drydock.dev/machine:kubia:latest" }
    covers: [developer-code-build, app-js-port, dockerfile-from-add]
  - id: run
    type: do
    about: dockercontainers.lab.drydock.dev/kubia-container
    guess: guess
    ports:
      - { id: port, default: 4100, of: dockercontainers.lab.drydock.dev/kubia-container, to: 8080 }
    commands:
      - docker run --name kubia-container -p {{port}}:8080 -d kubia
      - { run: "curl http://localhost:{{port}}", isQuoted: true }
    # The checks send requests of their own, so only the question waits for the learner's curl.
    options: [name, id, host]
    right: id
    hasNoRiddle: true
    checks:
      - { id: port, object: dockercontainers.lab.drydock.dev/kubia-container, equals: { status.state: running, status.ports.0: "{{port}}:8080" } }
      - { id: answers, after: port, http: "http://localhost:{{port}}", contains: "{{greeting}}" }
    covers: [run, docker-run-name]
  - id: ports
    type: read
  - id: change
    type: observe
    about: dockercontainers.lab.drydock.dev/kubia-container
    files: [files/app.js]
    commands:
      - curl http://localhost:{{port}}
    options: [new, none, old]
    right: old
    checks:
      - { id: edited, file: files/app.js, contains: v2 }
  - id: again
    type: do
    about: dockercontainers.lab.drydock.dev/kubia-container
    commands:
      - { run: docker build -t kubia files, shown: docker build ___ }
      - docker rm -f kubia-container
      - { run: "docker run --name kubia-container -p {{port}}:8080 -d kubia", shown: docker run --name kubia-container ___ }
    checks:
      - { id: answers, http: "http://localhost:{{port}}", contains: v2 }
  - id: typo
    type: repair
    about: dockercontainers.lab.drydock.dev/typo
    rows: 18
    files: [files/typo/Dockerfile]
    ports:
      - { id: second, default: 4200, of: dockercontainers.lab.drydock.dev/typo, to: 8080 }
    commands:
      - { run: docker build -t typo files/typo, shown: "" }
      - { run: "docker run --name typo -p {{second}}:8080 -d typo", shown: "" }
      - { run: docker logs typo, shown: "" }
    checks:
      - { id: runs, object: dockercontainers.lab.drydock.dev/typo, equals: { status.state: running } }
      - { id: answers, after: runs, http: "http://localhost:{{second}}", contains: It works }
  - id: recap
    type: recap
    questions:
      - { id: change, options: [build, restart, save], right: build }
      - { id: ended, options: [images, logs, ps], right: logs }
      - { id: scenario, options: [both, host, inner], right: host }
