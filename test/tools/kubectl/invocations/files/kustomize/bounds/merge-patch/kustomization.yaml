patchesStrategicMerge: [../outside/web.yaml]
