# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  by-name:
    - run: docker run --name store -d redis
      rule: b431ec
      output: |
        | Unable to find image 'redis:latest' locally
        ~
        | Status: Downloaded newer image for redis:latest
        | 1d7cb3c8b54a6e0eeb918318668b046bd34b11bae6c49d6762a753fe5195465f
    - run: docker run --rm redis redis-cli -h localhost ping
      output: |
        | Could not connect to Redis at localhost:6379: Connection refused
    - run: docker run --name stranger redis redis-cli -h store ping
      output: |
        | Could not connect to Redis at store:6379: Name does not resolve
  connect:
    - run: docker network create backend
      output: |
        | 10fa6588e8126843e83b9d3b7ecbefb9b79556d67496d2bded197568110a2b11
    - run: docker network connect backend store
    - run: docker run --name friend --network backend redis redis-cli -h store ping
      output: |
        | PONG
  volume:
    - run: docker run --rm -v notes:/data alpine touch /data/kept
      rule: b431ec
      output: |
        | Unable to find image 'alpine:latest' locally
        ~
        | Status: Downloaded newer image for alpine:latest
    - run: docker run --name heir -v notes:/data alpine ls /data/kept
      output: |
        | /data/kept
  bind:
    - run: docker run --name live -d -p {{port}}:80 -v ./files/page:/usr/share/nginx/html:ro nginx
      rule: b431ec
      output: |
        | Unable to find image 'nginx:latest' locally
        ~
        | Status: Downloaded newer image for nginx:latest
        | c97e9657deb211b436ba0b5a7f5d49f81d138141e93e90cbd2b3abb9bf060714
    - run: curl http://localhost:{{port}}
      output: |
        | <h1>Closed</h1>
  refused:
    - run: docker compose -f files/tally.yaml up -d
      output: |
        |  ✔ Network tally_default             Created
        |  ✔ Container tally-db-1              Created
        |  ✔ Container tally-visit-1           Created
        |  ✔ Container tally-db-1              Started
        |  - Container tally-db-1              Waiting
        |  ✔ Container tally-db-1              Healthy
        |  ✔ Container tally-visit-1           Started
    - run: docker compose -f files/tally.yaml logs visit
      rule: 332edc
      output: |
        > visit-1  | Could not connect to Redis at localhost:6379: Connection refused
  own:
    - run: docker compose -f files/compose.yaml up -d
      rule: 496b16
      output: |
        ~
        |  ✔ Network diary_default             Created
        >  ✔ Volume diary_entries              Created
        |  ✔ Container diary-app-1             Created
        |  ✔ Container diary-web-1             Created
        |  ✔ Container diary-app-1             Started
        |  ✔ Container diary-web-1             Started
    - run: docker compose -f files/compose.yaml down
      output: |
        |  ✔ Container diary-web-1             Stopped
        |  ✔ Container diary-web-1             Removed
        |  ✔ Container diary-app-1             Stopped
        |  ✔ Container diary-app-1             Removed
        |  ✔ Network diary_default             Removed
