resources: [../outside/web.yaml]
