components: [../outside/web.yaml]
