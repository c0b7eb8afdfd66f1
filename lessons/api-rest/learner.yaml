verbose:
  sees: [/api/v1/namespaces/api-rest/pods/web]
read:
  wrong:
    - { do: [kubectl get pod web -o json], meets: read }
  sees: [podIP]
create:
  values: { name: mine }
  wrong:
    - { do: [kubectl create -f files/pod.yaml], meets: unnamed }
  first: [{ file: files/pod.yaml, replace: change-me, with: "{{name}}" }]
  more:
    - 'curl localhost:{{port}}/api/v1/namespaces/api-rest/pods -H "Content-Type: application/yaml" --data-binary "@files/pod.yaml"'
  sees: [AlreadyExists]
watch:
  wrong:
    - { do: ["curl -X DELETE localhost:{{port}}/api/v1/namespaces/api-rest/pods/nobody"], meets: deleted }
    - { do: [kubectl delete pod change-me], meets: kubectl }
    - do: ["curl -X DELETE localhost:{{port}}/api/v1/namespaces/api-rest/pods/{{name}}"]
      meets: gone
      undo:
        - kubectl create -f files/pod.yaml
        - kubectl label pod {{name}} via=http
        - kubectl wait --for=condition=Ready pod/{{name}}
  instead:
    - { run: 'curl -N "localhost:{{port}}/api/v1/namespaces/api-rest/pods?watch=1&labelSelector=via&includeObject=None" -H "Accept: application/json;as=Table;g=meta.k8s.io;v=v1"', keepsRunning: true }
    - { passed: watching }
    - curl -X DELETE localhost:{{port}}/api/v1/namespaces/api-rest/pods/{{name}}
  sees: [DELETED]
