configMapGenerator: [{name: web, files: [key.txt]}]
