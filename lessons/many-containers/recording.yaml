# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  copies: "3"
  pod: web-7957885594-59d6t
steps:
  compose:
    - run: docker compose -f files/compose.yaml up -d
      rule: 39f94e
      output: |
        |  web Pulling
        |  web Pulled
        |  caller Pulling
        |  caller Pulled
        |  ✔ Network fleet_default             Created
        |  ✔ Container fleet-web-1             Created
        |  ✔ Container fleet-web-2             Created
        |  ✔ Container fleet-caller-1          Created
        >  ✔ Container fleet-web-1             Started
        >  ✔ Container fleet-web-2             Started
        >  ✔ Container fleet-caller-1          Started
    - run: docker logs --tail 6 fleet-caller-1
      output: |
        | Hostname: 1726ad40b898
        | Hostname: d9ae44974f4f
        | Hostname: d9ae44974f4f
        | Hostname: d9ae44974f4f
  kill:
    - run: docker kill fleet-web-1
      output: |
        | fleet-web-1
    - run: docker ps --format "{{.Names}}"
      rule: 80091a
      output: |
        | fleet-caller-1
        > fleet-web-2
  orchestrator:
    - run: kubectl create deployment web --image=nginx --replicas={{copies}}
      output: |
        | deployment.apps/web created
  why-kubernetes:
    - run: kubectl delete pod {{pod}}
      output: |
        | pod "web-7957885594-59d6t" deleted from many-containers namespace
