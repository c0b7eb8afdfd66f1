# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  file: diary
steps:
  two-systems:
    - run: docker run --name first debian cat /etc/os-release
      rule: 4ecfd8
      output: |
        | Unable to find image 'debian:latest' locally
        | latest: Pulling from library/debian
        | 106fa4a9371a: Pull complete
        | 3e9980eb657b: Pull complete
        | Digest: sha256:9a17a0d449001d30994649e3051b0a09e8cdd678c9ed058ddb1a5b0542c4731a
        | Status: Downloaded newer image for debian:latest
        > PRETTY_NAME="Debian GNU/Linux 13, as simulated by Drydock"
        | NAME="Debian GNU/Linux"
        | VERSION_ID="13"
        | ID=debian
    - run: docker run --name second alpine cat /etc/os-release
      rule: 4ecfd8
      output: |
        | Unable to find image 'alpine:latest' locally
        | latest: Pulling from library/alpine
        | fa8c2a35d53d: Pull complete
        | 5e424f9b8410: Pull complete
        | Digest: sha256:f346b48eb42b622ae7c10dc02d35709e2e428cbfe7a0fd1b9cce3debd2d987c0
        | Status: Downloaded newer image for alpine:latest
        | NAME="Alpine Linux"
        | ID=alpine
        | VERSION_ID=3.24.1
        > PRETTY_NAME="Alpine Linux v3.24, as simulated by Drydock"
  one-kernel:
    - run: docker run --rm debian uname -r
      output: |
        | 0.0.0-drydock
    - run: docker run --rm alpine uname -r
      output: |
        | 0.0.0-drydock
  stateless:
    - run: docker run --name writer alpine touch {{file}}.txt
    - run: docker run --name reader alpine ls {{file}}.txt
      output: |
        | ls: diary.txt: No such file or directory
  throw-away:
    - run: docker ps -a --format "{{.Names}} {{.Status}}"
      rule: 2b1f17
      output: |
        > reader Exited (1) 3 seconds ago
        | writer Exited (0) 6 seconds ago
        | second Exited (0) 15 seconds ago
        | first Exited (0) 19 seconds ago
    - run: docker rm writer reader
      output: |
        | writer
        | reader
    - run: docker images
      output: |
        | REPOSITORY   TAG       IMAGE ID       CREATED         SIZE
        | alpine       latest    209aa3750593   12 months ago   144kB
        | debian       latest    233d08bd4a07   12 months ago   139kB
  shell:
    - run: docker run --name box -d alpine sleep infinity
      output: |
        | 461b42b8783c3e00cfe39294d06f1f70ed2cbd33eb3355b6c1241b1bf3c6f23c
    - run: docker exec -it box sh
    - run: ps
      prompt: "/ #"
      rule: dfd693
      output: |
        | PID   USER     TIME  COMMAND
        >     1 root      0:00 sleep infinity
        |     2 root      0:00 sh
        |     3 root      0:00 ps
    - run: exit
      prompt: "/ #"
  copy:
    - run: docker stop box
      rule: a50f8c
      output: |
        | hint: box: The quick end is simulated. PID 1 has no handler for the signal, so real Docker would wait, then kill it.
        K 힌트: box: 바로 종료된 것은 시뮬레이션입니다. PID 1에 시그널 핸들러가 없어서 실제 도커는 기다린 뒤 강제 종료합니다.
        | box
    - run: docker cp box:/etc/os-release files/copy.txt
      output: |
        | Successfully copied 2.05kB to /lessons/why-containers/files/copy.txt
