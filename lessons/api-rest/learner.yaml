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
  first: [{ file: files/pod.yaml, replace: change-me, with: mine }]
  more:
    - 'curl localhost:{{port}}/api/v1/namespaces/api-rest/pods -H "Content-Type: application/yaml" --data-binary "@files/pod.yaml"'
  sees: [AlreadyExists]
watch:
  wrong:
    - { do: ["curl -X DELETE localhost:{{port}}/api/v1/namespaces/api-rest/pods/nobody"], meets: deleted }
    - { do: [kubectl delete pod change-me], meets: kubectl }
  sees: [DELETED]
