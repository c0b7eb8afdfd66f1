resources: [../file]
