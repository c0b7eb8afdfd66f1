secretGenerator: [{name: web, files: [key=../outside/key.txt]}]
