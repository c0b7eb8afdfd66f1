id: docker-push
namespace: docker-push
resources:
  - dockerimages.lab.drydock.dev -l name=postcard
steps:
  - id: guess
    type: predict
    view: docker
    options: [two, one]
    right: one
  - id: tag
    type: observe
    about: dockerimages.lab.drydock.dev/machine:postcard:latest
    guess: guess
    ask:
      - { id: user, pattern: "[a-z0-9][-a-z0-9]{2,28}[a-z0-9]" }
    files: [files/Dockerfile]
    commands:
      - docker build -t postcard files
      - docker tag postcard {{user}}/postcard
      - docker image ls
    checks:
      - { id: tagged, object: "dockerimages.lab.drydock.dev/machine:{{user}}~postcard:latest" }
      - { id: same, answer: "dockerimages.lab.drydock.dev/machine:{{user}}~postcard:latest", path: status.id }
    covers: [registry-docker-hub]
  - id: too-early
    type: do
    problems: [image-only-in-docker]
    view: apps
    about: pods/early
    commands:
      - kubectl run early --image={{user}}/postcard
      - kubectl get pods
    options: [broken, elsewhere, slow]
    right: elsewhere
    checks:
      - { id: asked, object: pods/early, equals: { spec.containers.0.image: "{{user}}/postcard" } }
  - id: registries
    type: read
    problems: [image-only-in-docker]
    covers: [ship-registry, docker-hub-cloud]
  - id: login
    type: observe
    problems: [image-only-in-docker]
    view: docker
    about: dockerimages.lab.drydock.dev/machine:postcard:latest
    rows: 14
    commands:
      - { run: "docker login -u {{user}}", isQuoted: true }
      - { run: docker push postcard, isQuoted: true }
    options: [owner, password, size]
    right: owner
    covers: [docker-login]
  - id: push
    type: do
    problems: [image-pushed-since]
    about: "dockerimages.lab.drydock.dev/registry:{{user}}~postcard:latest"
    commands:
      - docker push {{user}}/postcard
      - docker search {{user}}
    checks:
      - { id: pushed, object: "dockerimages.lab.drydock.dev/registry:{{user}}~postcard:latest" }
    covers: [docker-push, docker-search]
  - id: tags
    type: read
    problems: [image-pushed-since]
  - id: cluster
    type: do
    problems: [image-pushed-since]
    about: "dockerimages.lab.drydock.dev/registry:{{user}}~postcard:v1"
    commands:
      - { run: "docker tag postcard {{user}}/postcard:v1", shown: "" }
      - { run: "docker push {{user}}/postcard:v1", shown: "" }
      - { run: "kubectl run try --image={{user}}/postcard:v1", shown: "" }
    objects:
      - { id: pod, object: pods/try }
    checks:
      - { id: released, object: "dockerimages.lab.drydock.dev/registry:{{user}}~postcard:v1" }
      - { id: version, object: pods/try, equals: { spec.containers.0.image: "{{user}}/postcard:v1" } }
      - { id: ready, after: version, condition: Ready, of: pods/try }
    covers: [image-pushed]
  - id: recap
    type: recap
    problems: [image-pushed-since]
    questions:
      - { id: from, options: [machine, registry, file], right: registry }
      - { id: tag, options: [copy, upload, name], right: name }
      - { id: scenario, options: [error, june, march], right: march }
