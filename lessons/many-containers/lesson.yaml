id: many-containers
namespace: many-containers
resources:
  - dockercontainers.lab.drydock.dev -l com.docker.compose.project=fleet
  - dockernetworks.lab.drydock.dev -l com.docker.compose.project=fleet
steps:
  - id: guess
    type: predict
    view: docker
    options: [three, two, none]
    right: two
  - id: compose
    type: do
    about: dockercontainers.lab.drydock.dev/fleet-caller-1
    files: [files/compose.yaml]
    commands:
      - docker compose -f files/compose.yaml up -d
      - { run: docker logs --tail 6 fleet-caller-1, isQuoted: true }
    checks:
      - { id: web, object: dockercontainers.lab.drydock.dev/fleet-web-2, equals: { status.state: running } }
      - { id: caller, object: dockercontainers.lab.drydock.dev/fleet-caller-1, equals: { status.state: running } }
    covers: [docker-docker-compose]
  - id: kill
    type: do
    about: dockercontainers.lab.drydock.dev/fleet-web-1
    guess: guess
    commands:
      - docker kill fleet-web-1
      - docker ps --format "{{.Names}}"
    checks:
      - { id: killed, object: dockercontainers.lab.drydock.dev/fleet-web-1, equals: { status.state: exited } }
    keeps:
      - { id: others, object: dockercontainers.lab.drydock.dev/fleet-web-2, equals: { status.state: running } }
  - id: by-hand
    type: explain
    covers: [ever-more-containers, many-containers-many]
  - id: what-is-kubernetes
    type: read
    covers: [tool-many-containers, deploy-scale-automate, automatic-deployment-scaling]
  - id: orchestrator
    type: do
    view: apps
    about: deployments.apps/web
    ask:
      - { id: copies, pattern: "[3-6]" }
    commands:
      - kubectl create deployment web --image=nginx --replicas={{copies}}
    objects:
      - { id: pod, object: pods -l app=web }
    checks:
      - { id: ready, podsOf: deployments.apps/web, ready: "{{copies}}" }
  - id: why-kubernetes
    type: do
    about: deployments.apps/web
    commands:
      - kubectl delete pod {{pod}}
    checks:
      - { id: gone, absent: "pods/{{pod}}" }
      - { id: ready, after: gone, pods: app=web, ready: "{{copies}}" }
  - id: which-tool
    type: read
    covers: [orchestration-docker-swarm]
  - id: recap
    type: recap
    questions:
      - { id: server, options: [orchestrator, restart, compose], right: orchestrator }
      - { id: compose, options: [cluster, image, one], right: one }
      - { id: scenario, options: [files, images, script], right: files }
