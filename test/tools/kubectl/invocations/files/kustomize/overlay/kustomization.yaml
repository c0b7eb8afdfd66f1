resources: [../base]
namespace: test
namePrefix: dev-
nameSuffix: -x
commonLabels: {env: dev}
commonAnnotations: {note: hi}
images: [{name: nginx, newTag: "1.27"}, {name: busybox, newName: my/box, digest: "sha256:abc"}]
replicas: [{name: web, count: 3}]
patches:
- path: patch.yaml
- target: {kind: Service}
  patch: |-
    - op: replace
      path: /spec/ports/0/port
      value: 8080
configMapGenerator:
- name: cfg
  behavior: merge
  literals: [a=2, c=3]
components: [../comp]
