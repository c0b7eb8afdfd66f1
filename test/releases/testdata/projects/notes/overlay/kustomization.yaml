resources: [pod.yaml]
images:
  - name: redis
    newTag: 7-alpien
