# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  greeting: Ahoy
  port: "4100"
  second: "4200"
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
        | Digest: sha256:27f52b81e14048796e8c384aac038dfa17d6ff9fbcd3ecaef7c9908b7da9591b
        | Status: Downloaded newer image for node:alpine
        |  ---> 94cd98cf693b
        > Step 2/3 : COPY app.js /app.js
        |  ---> 8633fabf1ae9
        > Step 3/3 : ENTRYPOINT ["node", "app.js"]
        |  ---> 8f8a837a70c5
        | Successfully built 8f8a837a70c5
        | Successfully tagged kubia:latest
  run:
    - run: docker run --name kubia-container -p {{port}}:8080 -d kubia
      output: |
        | 1f0047af3a3676de830f055262fa72b8cad5e0935a7c532d4c12024fcaf01a17
    - run: curl http://localhost:{{port}}
      output: |
        | Ahoy 1f0047af3a36
  change:
    - run: curl http://localhost:{{port}}
      output: |
        | Ahoy 1f0047af3a36
  again:
    - run: docker build -t kubia files
      rule: 4cfcd5
      output: |
        | Sending build context to Docker daemon  5.632kB
        | Step 1/3 : FROM node:alpine
        |  ---> 94cd98cf693b
        > Step 2/3 : COPY app.js /app.js
        |  ---> f96b52e9621a
        | Step 3/3 : ENTRYPOINT ["node", "app.js"]
        |  ---> 3e1dc3165ed0
        | Successfully built 3e1dc3165ed0
        | Successfully tagged kubia:latest
    - run: docker rm -f kubia-container
      output: |
        | kubia-container
    - run: docker run --name kubia-container -p {{port}}:8080 -d kubia
      output: |
        | 8cd95e2de95c7a7baa69f2be4d2339652f371b81d3daa79cc7c5ccef0684ee89
  typo:
    - run: docker build -t typo files/typo
      rule: d06939
      output: |
        ~
        | Step 3/3 : ENTRYPOINT ["node", "ap.js"]
        |  ---> ff0e32556fb5
        | Successfully built ff0e32556fb5
        | Successfully tagged typo:latest
    - run: docker run --name typo -p {{second}}:8080 -d typo
      output: |
        | 70e5d90f1b564651db0b2d8877491d1bcaae73ddedaeb03371ae04e7298f2722
    - run: docker logs typo
      rule: 82eba8
      output: |
        ~
        > Error: Cannot find module '/ap.js'
        ~
