resources: [web.yaml, jobs.yaml, leaving.yaml]
