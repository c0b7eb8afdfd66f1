# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  instructions:
    - run: docker build -t greeter files/greeter
      rule: 62c7a4
      output: |
        ~
        | Step 1/9 : FROM alpine:3.22
        ~
        | Step 2/9 : WORKDIR /app
        |  ---> f6b9096e6282
        | Step 3/9 : COPY . .
        |  ---> de3b4af9e2f0
        > Step 4/9 : RUN apk add --no-cache curl
        |  ---> Running in 16ab89a9643d
        | Setting up curl (the lab's own curl)
        |  ---> Removed intermediate container 16ab89a9643d
        |  ---> a51938f034cd
        | Step 5/9 : ARG VERSION=1
        |  ---> 402dcee37642
        | Step 6/9 : RUN echo "$VERSION" > version.txt
        |  ---> Running in dd7af5f804f7
        |  ---> Removed intermediate container dd7af5f804f7
        |  ---> 567e82be7b41
        | Step 7/9 : ENV GREETING=Hello
        |  ---> bf79e511f72e
        | Step 8/9 : ENTRYPOINT ["sh", "greet.sh"]
        |  ---> f62601bbf219
        | Step 9/9 : CMD ["world"]
        |  ---> 635616dcc01e
        | Successfully built 635616dcc01e
        | Successfully tagged greeter:latest
    - run: docker run --name greet greeter Mina
      output: |
        | Hello Mina (version 1)
  variables:
    - run: docker build -t greeter:next --build-arg VERSION=2 files/greeter
      rule: 3aec26
      output: |
        ~
        | Step 5/9 : ARG VERSION=1
        |  ---> Using cache
        |  ---> 402dcee37642
        > Step 6/9 : RUN echo "$VERSION" > version.txt
        |  ---> Running in e57fc996f0b4
        ~
        | Successfully tagged greeter:next
    - run: docker run --rm -e GREETING=Hi -e VERSION=3 greeter:next
      output: |
        | Hi world (version 2)
  rebuild:
    - run: docker build -t greeter:3 files/greeter
      rule: 31c8b3
      output: |
        ~
        | Step 2/9 : WORKDIR /app
        |  ---> Using cache
        |  ---> f6b9096e6282
        > Step 3/9 : COPY . .
        |  ---> f4df4cb44e1b
        > Step 4/9 : RUN apk add --no-cache curl
        |  ---> Running in 4a20f8326043
        | Setting up curl (the lab's own curl)
        ~
        | Successfully tagged greeter:3
  ignore:
    - run: docker build -t greeter files/greeter
      rule: ab90da
      output: |
        ~
        | Successfully built 761c2a1389e2
        | Successfully tagged greeter:latest
    - run: docker run --name peek --entrypoint cat greeter secret.txt
      output: |
        | cat: can't open 'secret.txt': No such file or directory
  script:
    - run: docker build -t report files/report
      rule: ab90da
      output: |
        ~
        | Successfully built 32dcec348665
        | Successfully tagged report:latest
    - run: docker run --name report report
      rule: c8bc1a
      output: |
        > exec /report.sh: no such file or directory
        | drydock: The script's first line names /bin/bash, which the image does not have.
        K drydock: 스크립트 첫 줄에 적힌 /bin/bash가 이미지에 없습니다.
  own:
    - run: docker build -t minisite files/site
      rule: ab90da
      output: |
        ~
        | Successfully built 0eb395d8c59f
        | Successfully tagged minisite:latest
    - run: docker run --name minisite -p {{port}}:8080 -d minisite
      output: |
        | cb2f366e9bb2eaf0e6e515214ff9150d42f2e46ea00571ab96bceea67b56edff
