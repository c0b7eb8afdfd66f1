build:
  values: { greeting: Ahoy }
  first: [{ file: files/app.js, from: files/app.js, replace: "You've hit", with: "{{greeting}}" }]
  sees: [Step 2/3]
  wrong:
    - do:
        - docker build -t kubia files
      meets: image
    - do:
        - { file: files/app.js, replace: "You've hit", with: Ahoy }
        - { passed: edited }
      meets: image
run:
  wrong:
    - { do: [docker run --name kubia-container -d kubia], meets: port, undo: [docker rm -f kubia-container] }
change:
  first: [{ file: files/app.js, from: files/app.js, replace: "You've hit", with: "{{greeting}} v2" }]
  sees: ["{{greeting}}"]
again:
  wrong:
    - { do: [docker build -t kubia files], meets: answers }
typo:
  wrong:
    - { do: ["docker run --name typo -p {{second}}:8080 -d kubia"], meets: answers, undo: [docker rm -f typo] }
  also:
    - do:
        - docker build -t theirs files/typo
        - docker run --name typo -p {{second}}:8080 -d --entrypoint node theirs app.js
      undo: [docker rm -f typo, docker rmi theirs]
  more:
    - { run: docker logs typo, until: Cannot find module }
    - { file: files/typo/Dockerfile, replace: '"ap.js', with: '"app.js' }
    - docker rm -f typo
    - docker build -t typo files/typo
    - docker run --name typo -p {{second}}:8080 -d typo
