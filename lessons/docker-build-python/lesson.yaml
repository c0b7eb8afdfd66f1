id: docker-build-python
needs: [python]
resources:
  - dockercontainers.lab.drydock.dev/hello-container
  - dockercontainers.lab.drydock.dev/oops
  - dockerimages.lab.drydock.dev/machine:hello:latest
  - dockerimages.lab.drydock.dev/machine:oops:latest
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
    about: dockerimages.lab.drydock.dev/machine:hello:latest
    ask:
      - { id: greeting, pattern: "[A-Za-z가-힣]{2,12}" }
    files: [files/app.py, files/Dockerfile]
    commands:
      - docker build -t hello files
    checks:
      - { id: edited, file: files/app.py, contains: "{{greeting}}", lacks: "You've hit" }
      - { id: image, after: edited, inOrder: true, object: "dockerimages.lab.drydock.dev/machine:hello:latest" }
    covers: [developer-code-build]
  - id: run
    type: do
    about: dockercontainers.lab.drydock.dev/hello-container
    guess: guess
    ports:
      - { id: port, default: 4300, of: dockercontainers.lab.drydock.dev/hello-container, to: 8080 }
    commands:
      - docker run --name hello-container -p {{port}}:8080 -d hello
      - { run: "curl http://localhost:{{port}}", isQuoted: true }
    # The checks send requests of their own, so only the question waits for the learner's curl.
    options: [name, id, host]
    right: id
    hasNoRiddle: true
    checks:
      - { id: port, object: dockercontainers.lab.drydock.dev/hello-container, equals: { status.state: running, status.ports.0: "{{port}}:8080" } }
      - { id: answers, after: port, http: "http://localhost:{{port}}", contains: "{{greeting}}" }
    covers: [run, docker-run-name]
  - id: ports
    type: read
  - id: change
    type: observe
    about: dockercontainers.lab.drydock.dev/hello-container
    files: [files/app.py]
    commands:
      - curl http://localhost:{{port}}
    options: [new, none, old]
    right: old
    checks:
      - { id: edited, file: files/app.py, contains: v2 }
  - id: again
    type: do
    about: dockercontainers.lab.drydock.dev/hello-container
    commands:
      - { run: docker build -t hello files, shown: docker build ___ }
      - docker rm -f hello-container
      - { run: "docker run --name hello-container -p {{port}}:8080 -d hello", shown: docker run --name hello-container ___ }
    checks:
      - { id: answers, http: "http://localhost:{{port}}", contains: v2 }
  - id: typo
    type: repair
    about: dockercontainers.lab.drydock.dev/oops
    files: [files/typo/Dockerfile]
    ports:
      - { id: second, default: 4400, of: dockercontainers.lab.drydock.dev/oops, to: 8080 }
    commands:
      - { run: docker build -t oops files/typo, shown: "" }
      - { run: "docker run --name oops -p {{second}}:8080 -d oops", shown: "" }
      - { run: docker logs oops, shown: "" }
    checks:
      - { id: runs, object: dockercontainers.lab.drydock.dev/oops, equals: { status.state: running } }
      - { id: answers, after: runs, http: "http://localhost:{{second}}", contains: It works }
  - id: recap
    type: recap
    questions:
      - { id: change, options: [build, restart, save], right: build }
      - { id: ended, options: [images, logs, ps], right: logs }
      - { id: scenario, options: [both, host, inner], right: host }
