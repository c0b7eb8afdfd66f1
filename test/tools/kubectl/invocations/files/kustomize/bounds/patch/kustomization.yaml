patches: [{path: ../outside/web.yaml, target: {kind: ConfigMap}}]
