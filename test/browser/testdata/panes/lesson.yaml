id: panes
minutes: 5
ownLab: true
namespace: panes
steps:
  - { id: intro, type: read }
  - { id: short, type: predict, options: [one, two], right: one, layout: graph, rows: 6 }
  - { id: middle, type: read, layout: reading, files: [files/Dockerfile] }
  - id: tall
    type: do
    guess: short
    view: docker
    layout: graph
    rows: 18
    files: [files/Dockerfile]
    commands: [docker build -t done files]
    checks:
      - { id: image, object: "dockerimages.lab.drydock.dev/machine:done:latest" }
  - { id: recap, type: recap }
