# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  greeting: Ahoy
steps:
  build:
    - run: docker build -t kubia files
      rule: c9ec1c
      output: |
        | Sending build context to Docker daemon  5.632kB
        > Step 1/3 : FROM node:alpine
        | alpine: Pulling from library/node
        | fa8c2a35d53d: Pull complete
        | 37b7e2ce3b77: Pull complete
        | 253856f3f0d7: Pull complete
        ~
        | Digest: sha256:27f52b81e14048796e8c384aac038dfa17d6ff9fbcd3ecaef7c9908b7da9591b
        | Status: Downloaded newer image for node:alpine
        |  ---> 94cd98cf693b
        > Step 2/3 : COPY app.js /app.js
        |  ---> 2e058f788784
        > Step 3/3 : ENTRYPOINT ["node", "app.js"]
        |  ---> 2dc67ed699f7
        | Successfully built 2dc67ed699f7
        | Successfully tagged kubia:latest
  run:
    - run: docker run --name kubia-container -p {{port}}:8080 -d kubia
      output: |
        | 4d6424076569963b32e74db0fc0b4943c22a2a5f7b1260cbe689774fa0fbcd1d
    - run: curl http://localhost:{{port}}
      output: |
        | Ahoy 4d6424076569
  change:
    - run: curl http://localhost:{{port}}
      output: |
        | Ahoy 4d6424076569
  again:
    - run: docker build -t kubia files
      rule: 4cfcd5
      output: |
        | Sending build context to Docker daemon  5.632kB
        | Step 1/3 : FROM node:alpine
        |  ---> 94cd98cf693b
        > Step 2/3 : COPY app.js /app.js
        |  ---> b8f642cbb75b
        | Step 3/3 : ENTRYPOINT ["node", "app.js"]
        |  ---> b9d5390b5056
        | Successfully built b9d5390b5056
        | Successfully tagged kubia:latest
    - run: docker rm -f kubia-container
      output: |
        | kubia-container
    - run: docker run --name kubia-container -p {{port}}:8080 -d kubia
      output: |
        | ee5040e400bee803e0c5b7ee98162df157dbd2ddfe9385bec6902d3363cb725d
  typo:
    - run: docker build -t typo files/typo
      rule: d06939
      output: |
        ~
        | Step 3/3 : ENTRYPOINT ["node", "ap.js"]
        |  ---> ac2c16b83111
        | Successfully built ac2c16b83111
        | Successfully tagged typo:latest
    - run: docker run --name typo -p {{second}}:8080 -d typo
      output: |
        | 716add3926ff804f3b1afb39993dd83d8eb9924f4708ea16a91f037bb3afda0a
    - run: docker logs typo
      rule: 82eba8
      output: |
        ~
        > Error: Cannot find module '/ap.js'
        ~
