tag:
  values: { user: sailor }
too-early:
  sees: [ImagePull]
login:
  instead:
    - { run: "docker login -u {{user}}", prompts: [{ at: "Password:", type: any }] }
    - docker push postcard
  sees: [Login Succeeded, "The push refers to repository [docker.io/library/postcard]", denied]
push:
  wrong:
    - { do: [docker push postcard], meets: pushed }
  sees: [Pushed]
cluster:
  wrong:
    - { do: ["kubectl run try --image={{user}}/postcard"], meets: version, undo: [kubectl delete pod try] }
    - do:
        - docker tag postcard {{user}}/postcard:v1
        - kubectl run try --image={{user}}/postcard:v1
      meets: released
      undo: [kubectl delete pod try]
  more:
    - { run: kubectl exec try -- curl -sS localhost, until: Greetings }
    - { speed: 20 }
    - { run: kubectl get pod early, until: Running }
