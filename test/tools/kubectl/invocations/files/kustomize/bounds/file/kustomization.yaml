configMapGenerator: [{name: web, files: [../outside/key.txt]}]
