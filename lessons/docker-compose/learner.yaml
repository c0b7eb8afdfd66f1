by-name:
  sees: [Connection refused, Could not connect to Redis at store]
connect:
  wrong:
    - { do: [docker run --name friend redis redis-cli -h store ping], meets: failed, undo: [docker rm friend] }
  sees: [PONG]
volume:
  wrong:
    - { do: [docker run --name heir alpine ls /data/kept], meets: failed, undo: [docker rm heir] }
bind:
  wrong:
    - do:
        - docker run --name live -d -p {{port}}:80 -v ./files/page:/usr/share/nginx/html:ro nginx
        - { file: files/page/index.html, text: "Open<h1>Closed</h1>\n" }
        - { run: "curl http://localhost:{{port}}", until: Open }
      meets: edited
      undo:
        - docker rm -f live
        - { file: files/page/index.html, from: files/page/index.html }
  more:
    - { file: files/page/index.html, replace: Closed, with: Open }
    - { run: "curl http://localhost:{{port}}", until: Open }
refused:
  more:
    - { run: docker compose -f files/tally.yaml logs visit, until: Connection refused }
    - { file: files/tally.yaml, replace: localhost, with: db }
    - docker compose -f files/tally.yaml up -d
own:
  wrong:
    - do:
        - { file: files/compose.yaml, from: solutions/compose.yaml, replace: "entries:/data", with: "entries:/date" }
        - docker compose -f files/compose.yaml up -d
        - docker compose -f files/compose.yaml down
        - docker compose -f files/compose.yaml up -d
        - { run: "curl http://localhost:{{diary}}", until: "data: new" }
      meets: kept
      undo: [docker compose -f files/compose.yaml down -v]
    - do:
        - { file: files/compose.yaml, from: solutions/compose.yaml, replace: "OWNER", with: "USER" }
        - docker compose -f files/compose.yaml up -d
        - { run: "curl http://localhost:{{diary}}", until: "diary of []" }
      meets: owner
      undo: [docker compose -f files/compose.yaml down -v]
    - do:
        - { file: files/compose.yaml, from: solutions/compose.yaml, replace: "/etc/nginx/conf.d", with: "/conf" }
        - docker compose -f files/compose.yaml up -d
        - { run: "curl http://localhost:{{diary}}", until: "Welcome to nginx" }
      meets: page
      undo: [docker compose -f files/compose.yaml down -v]
    - do:
        - { file: files/compose.yaml, from: solutions/compose.yaml, replace: "build: ./app", with: "build: ./app\n    ports: ['80']" }
        - docker compose -f files/compose.yaml up -d
        - { run: "curl http://localhost:{{diary}}", until: "diary of" }
      meets: private
      undo: [docker compose -f files/compose.yaml down -v]
  also:
    - do:
        - file: files/compose.yaml
          text: |
            name: diary
            volumes: { data: {} }
            networks: { inner: {} }
            services:
              web:
                image: nginx:alpine
                ports: ["127.0.0.1:{{diary}}:80"]
                volumes: ["./nginx/default.conf:/etc/nginx/conf.d/default.conf"]
                networks: [inner]
                depends_on: [app]
              app:
                container_name: my-diary
                build: { context: app }
                environment: [OWNER=Mina]
                networks: [inner]
                volumes: [{ type: volume, source: data, target: /data }]
        - docker compose -f files/compose.yaml up -d
        - docker compose -f files/compose.yaml down
        - docker compose -f files/compose.yaml up -d
      undo: [docker compose -f files/compose.yaml down -v]
  first:
    - { file: files/compose.yaml, from: solutions/compose.yaml }
  more:
    - docker compose -f files/compose.yaml up -d
