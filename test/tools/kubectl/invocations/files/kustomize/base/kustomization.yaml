resources: [dep.yaml]
configMapGenerator:
- name: cfg
  literals: [a=1, b="x y"]
  files: [file.txt, other=file.txt]
  envs: [e.env]
secretGenerator:
- name: sec
  literals: [p=secret]
