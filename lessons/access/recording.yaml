# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  name: intern
steps:
  who:
    - run: kubectl auth whoami
      rule: a01cd8
      output: |
        | ATTRIBUTE                                           VALUE
        > Username                                            kubernetes-admin
        | Groups                                              [system:masters system:authenticated]
        ~
    - run: kubectl config set-credentials stranger --token=nope
      output: |
        | User "stranger" set.
    - run: kubectl get pods --user=stranger
      output: |
        | error: You must be logged in to the server (Unauthorized)
  as-another:
    - run: kubectl get pods --as={{name}}
      output: |
        | Error from server (Forbidden): pods is forbidden: User "intern" cannot list resource "pods" in API group "" in the namespace "access"
  why:
    - run: kubectl auth can-i list pods --as={{name}}
      output: |
        | no
    - run: kubectl create -f files/why.yaml --validate=false --as={{name}} -o "jsonpath-as-json={.status.message}"
      output: |
        | [
        |     "\"intern\" may not list pods in the namespace \"access\": no role is bound to \"intern\" here, and what no role allows is forbidden."
        | ]
  gates:
    - run: kubectl auth can-i create pods --as=system:kube-scheduler
      output: |
        | no
    - run: kubectl auth can-i delete pods --as=system:kube-scheduler
      output: |
        | yes
