resources: [../circle]
