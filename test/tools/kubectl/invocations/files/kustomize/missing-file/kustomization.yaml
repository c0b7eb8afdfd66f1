resources: [../base, nofile.yaml]
