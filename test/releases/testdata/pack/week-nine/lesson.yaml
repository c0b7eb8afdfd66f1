id: week-nine
minutes: 5
namespace: week-nine
start: [start/web.yaml]
steps:
  - id: begin
    type: do
    checks: [{ id: it, object: configmaps/begun }]
  - id: finish
    type: do
    checks:
      - { id: it, pods: app=web, ready: 3 }
      - { id: proxy, after: it, condition: Ready, of: pods/kube-proxy-node-2, namespace: kube-system }
  - { id: recap, type: recap }
