instructions:
  wrong:
    - { do: [docker build -t greeter files/greeter, docker run --name greet greeter], meets: ran, undo: [docker rm greet] }
  sees: [Hello Mina (version 1)]
variables:
  sees: [Hi world (version 2)]
rebuild:
  wrong:
    - { do: ["docker build -t greeter:3 files/greeter"], meets: built }
  first:
    - { file: files/greeter/greet.sh, replace: (version, with: (release }
    - { passed: edited }
  sees: [Using cache]
ignore:
  wrong:
    - { do: [docker run --name peek --entrypoint cat greeter secret.txt], meets: leaked, undo: [docker rm peek] }
  first: [{ file: files/greeter/.dockerignore, text: "secret.txt\n" }]
  sees: [No such file or directory]
script:
  sees: [no such file or directory]
  also:
    - do:
        - { file: files/report/Dockerfile, replace: COPY, with: "RUN apk add bash\nCOPY" }
        - docker build -t report files/report
        - docker run --name report report
      undo:
        - docker rm report
        - { file: files/report/Dockerfile, from: files/report/Dockerfile }
  more:
    - { file: files/report/report.sh, replace: bash, with: sh }
    - docker rm report
    - docker build -t report files/report
    - docker run --name report report
own:
  wrong:
    - do:
        - { file: files/site/Dockerfile, from: solutions/Dockerfile, replace: production, with: prod }
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
        - { run: "curl http://localhost:{{port}}", until: "mode: [prod]" }
      meets: mode
      undo: [docker rm -f minisite]
    - do:
        - { file: files/site/Dockerfile, from: solutions/Dockerfile, replace: 'USER 1000', with: '' }
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
        - { run: "curl http://localhost:{{port}}", until: "user: [0]" }
      meets: user
      undo: [docker rm -f minisite]
    - do:
        - { file: files/site/Dockerfile, from: solutions/Dockerfile, replace: 'ENV', with: 'ARG' }
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
        - { run: "curl http://localhost:{{port}}", until: "mode: []" }
      meets: mode
      undo: [docker rm -f minisite]
    - do:
        - { file: files/site/Dockerfile, from: solutions/Dockerfile, replace: 'COPY serve.sh', with: 'COPY .' }
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
        - { run: "curl http://localhost:{{port}}", until: "/app/make.sh" }
      meets: lean
      undo: [docker rm -f minisite]
    - do:
        - { file: files/site/Dockerfile, from: solutions/Dockerfile, replace: '/app', with: '/srv' }
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
        - { run: "curl http://localhost:{{port}}", until: "page: missing" }
      meets: page
      undo: [docker rm -f minisite]
    - do:
        - { file: files/site/Dockerfile, from: solutions/Dockerfile, replace: 'CMD', with: '# CMD' }
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
      meets: exited
      undo: [docker rm -f minisite]
  also:
    - do:
        - file: files/site/Dockerfile
          text: |
            FROM alpine
            COPY . /src
            RUN ["sh", "/src/make.sh"]
            FROM busybox:1.36
            RUN adduser -D -u 1000 app
            COPY --from=0 /out /app
            COPY serve.sh /
            USER app
            ENV MODE="production"
            ENTRYPOINT sh /serve.sh
        - docker build -t minisite files/site
        - docker run --name minisite -p {{port}}:8080 -d minisite
      undo: [docker rm -f minisite]
  first:
    - { file: files/site/Dockerfile, from: solutions/Dockerfile }
