resources: [../circle-a]
