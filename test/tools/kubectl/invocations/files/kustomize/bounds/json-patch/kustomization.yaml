patchesJson6902: [{path: ../outside/web.yaml, target: {kind: ConfigMap, version: v1, name: web}}]
