resources: [../circle-b]
