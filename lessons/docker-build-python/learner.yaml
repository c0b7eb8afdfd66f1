build:
  values: { greeting: Ahoy }
  first: [{ file: files/app.py, from: files/app.py, replace: "You've hit", with: "{{greeting}}" }]
  sees: [Step 2/3]
  wrong:
    - do:
        - docker build -t hello files
      meets: image
    - do:
        - { file: files/app.py, replace: "You've hit", with: Ahoy }
        - { passed: edited }
      meets: image
      undo:
        - docker rmi hello
run:
  instead:
    - docker run --name hello-container -p {{port}}:8080 -d hello
    - { run: "curl http://localhost:{{port}}", until: "{{greeting}}" }
  wrong:
    - { do: [docker run --name hello-container -d hello], meets: port, undo: [docker rm -f hello-container] }
change:
  first: [{ file: files/app.py, from: files/app.py, replace: "You've hit", with: "{{greeting}} v2" }]
  sees: ["{{greeting}}"]
again:
  wrong:
    - { do: [docker build -t hello files], meets: answers }
typo:
  wrong:
    - { do: ["docker run --name oops -p {{second}}:8080 -d hello"], meets: answers, undo: [docker rm -f oops] }
  also:
    - do:
        - docker build -t theirs files/typo
        - docker run --name oops -p {{second}}:8080 -d --entrypoint python theirs app.py
      undo: [docker rm -f oops, docker rmi theirs]
  more:
    - { run: docker logs oops, until: No such file or directory }
    - { file: files/typo/Dockerfile, replace: '"ap.py', with: '"app.py' }
    - docker rm -f oops
    - docker build -t oops files/typo
    - docker run --name oops -p {{second}}:8080 -d oops
  sees: ["can't open file"]
