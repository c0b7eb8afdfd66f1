id: docker-compose
added: 2
needsSuccess: true
namespace: docker-compose
resources:
  - dockercontainers.lab.drydock.dev/store
  - dockercontainers.lab.drydock.dev/stranger
  - dockercontainers.lab.drydock.dev/friend
  - dockercontainers.lab.drydock.dev/heir
  - dockercontainers.lab.drydock.dev/live
  - dockercontainers.lab.drydock.dev -l com.docker.compose.project=tally
  - dockercontainers.lab.drydock.dev -l com.docker.compose.project=diary
  - dockernetworks.lab.drydock.dev/backend
  - dockernetworks.lab.drydock.dev -l com.docker.compose.project=tally
  - dockernetworks.lab.drydock.dev -l com.docker.compose.project=diary
  - dockervolumes.lab.drydock.dev/notes
  - dockervolumes.lab.drydock.dev -l com.docker.compose.project=tally
  - dockervolumes.lab.drydock.dev -l com.docker.compose.project=diary
  - dockerimages.lab.drydock.dev/machine:diary-app:latest
steps:
  - id: guess
    type: predict
    view: docker
    options: [name, localhost, neither]
    right: neither
  - id: by-name
    type: do
    about: dockercontainers.lab.drydock.dev/store
    guess: guess
    commands:
      - docker run --name store -d redis
      - { run: docker run --rm redis redis-cli -h localhost ping, shown: docker run --rm redis redis-cli -h ___ ping, isQuoted: true }
      - run: docker run --name stranger redis redis-cli -h store ping
        shown: docker run --name stranger redis redis-cli -h ___ ping
    checks:
      - { id: runs, object: dockercontainers.lab.drydock.dev/store, equals: { status.state: running } }
      - id: tried
        cel: object.status.state == 'exited' && object.status.command.contains('-h store')
        of: dockercontainers.lab.drydock.dev/stranger
    mistakes:
      - id: failed
        cel: object.status.state != 'running' && !object.status.command.contains('-h store')
        of: dockercontainers.lab.drydock.dev/stranger
  - id: networks
    type: read
  - id: connect
    type: do
    about: dockercontainers.lab.drydock.dev/friend
    commands:
      - docker network create backend
      - docker network connect backend store
      - docker run --name friend --network backend redis redis-cli -h store ping
    checks:
      - id: reached
        cel: object.status.exitCode == 0 && object.status.command.contains('-h store')
        of: dockercontainers.lab.drydock.dev/friend
    mistakes:
      - id: failed
        cel: object.status.state != 'running' && !(object.status.exitCode == 0 && object.status.command.contains('-h store'))
        of: dockercontainers.lab.drydock.dev/friend
  - id: storage
    type: read
  - id: volume
    type: do
    about: dockercontainers.lab.drydock.dev/heir
    commands:
      - docker run --rm -v notes:/data alpine touch /data/kept
      - docker run --name heir -v notes:/data alpine ls /data/kept
    checks:
      - id: found
        cel: object.status.exitCode == 0 && object.status.command.contains('/data/kept')
        of: dockercontainers.lab.drydock.dev/heir
    mistakes:
      - id: failed
        cel: object.status.state != 'running' && !(object.status.exitCode == 0 && object.status.command.contains('/data/kept'))
        of: dockercontainers.lab.drydock.dev/heir
  - id: bind
    type: do
    about: dockercontainers.lab.drydock.dev/live
    files: [files/page/index.html]
    ports:
      - { id: port, default: 4600, of: dockercontainers.lab.drydock.dev/live, to: 80 }
    commands:
      - docker run --name live -d -p {{port}}:80 -v ./files/page:/usr/share/nginx/html:ro nginx
      - "curl http://localhost:{{port}}"
    checks:
      - { id: edited, file: files/page/index.html, contains: Open, lacks: Closed }
      - { id: changed, after: edited, http: "http://localhost:{{port}}", contains: Open }
  - id: compose-file
    type: read
  - id: refused
    type: repair
    about: dockercontainers.lab.drydock.dev/tally-visit-1
    files: [files/tally.yaml]
    commands:
      - docker compose -f files/tally.yaml up -d
      - docker compose -f files/tally.yaml logs visit
    checks:
      - id: counted
        cel: object.status.exitCode == 0 && object.status.command.contains('incr visits')
        of: dockercontainers.lab.drydock.dev/tally-visit-1
    mistakes:
      - id: failed
        cel: object.status.state != 'running' && !(object.status.exitCode == 0 && object.status.command.contains('incr visits'))
        of: dockercontainers.lab.drydock.dev/tally-visit-1
  - id: own
    type: do
    about: dockercontainers.lab.drydock.dev/diary-app-1
    files: [files/compose.yaml, files/app/Dockerfile, files/app/diary.sh, files/nginx/default.conf]
    solution: [solutions/compose.yaml]
    examples: [compose-file]
    ports:
      - id: diary
        default: 4700
        of: dockercontainers.lab.drydock.dev -l com.docker.compose.project=diary,com.docker.compose.service=web
        to: 80
    commands:
      - { run: docker compose -f files/compose.yaml up -d, shown: "" }
      - { run: docker compose -f files/compose.yaml down, shown: "" }
    checks:
      - id: app
        object: dockercontainers.lab.drydock.dev -l com.docker.compose.project=diary,com.docker.compose.service=app
        equals: { status.state: running }
      - { id: page, after: app, http: "http://localhost:{{diary}}", contains: diary of }
      - { id: owner, after: page, http: "http://localhost:{{diary}}", contains: "[Mina]" }
      - { id: kept, after: page, http: "http://localhost:{{diary}}", contains: "data: kept" }
    keeps:
      - id: private
        cel: objects.all(c, size(c.status.ports) == 0)
        of: dockercontainers.lab.drydock.dev -l com.docker.compose.project=diary,com.docker.compose.service=app
      - id: order
        after: page
        file: files/compose.yaml
        contains: depends_on
  - id: on-a-server
    type: read
    optional: true
  - id: recap
    type: recap
    questions:
      - { id: data, options: [volume, container, image], right: volume }
      - { id: scenario, options: [inner, local, outer], right: inner }
