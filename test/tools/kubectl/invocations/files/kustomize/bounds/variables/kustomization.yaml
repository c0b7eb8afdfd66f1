configMapGenerator: [{name: web, envs: [../outside/key.env]}]
