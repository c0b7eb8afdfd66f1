added:
  sees: [Priority, DefaultTolerationSeconds, "tolerationSeconds: 300"]
refused:
  sees: ['Deployment.apps "minus" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0']
quota:
  wrong:
    - { do: [kubectl create quota ten --hard=pods=12], meets: quota, undo: [kubectl delete quota ten] }
twelve:
  values: { name: shop }
  wrong:
    - do: ["kubectl create deployment {{name}} --image=httpd --replicas=12", { passed: failed }]
      meets: image
      undo: ["kubectl delete deployment {{name}} --cascade=foreground"]
  sees: ["is forbidden: exceeded quota: ten, requested: pods=1, used: pods=10"]
mend:
  wrong:
    - { do: [kubectl delete quota ten], meets: quota, undo: [kubectl create quota ten --hard=pods=12] }
defaults:
  sees: [<none>]
  instead:
    - kubectl apply -f files/team.yaml
    - { passed: runs }
    - kubectl apply -f files/defaults.yaml
    - kubectl get pods -n admission-team -o "custom-columns=NAME:.metadata.name,REQUEST:.spec.containers[0].resources.requests.memory,LIMIT:.spec.containers[0].resources.limits.memory"
new-pods:
  wrong:
    - do:
        - kubectl rollout pause deployment/team-app -n admission-team
        - kubectl set resources deployment/team-app -n admission-team --requests=memory=32Mi --limits=memory=64Mi
      meets: template
      undo:
        - 'kubectl patch deployment/team-app -n admission-team --type=json -p "[{op: remove, path: /spec/template/spec/containers/0/resources}]"'
        - kubectl rollout resume deployment/team-app -n admission-team
  sees: [64Mi]
