id: access
namespace: access
start: [start/web.yaml]
steps:
  - id: guess
    type: predict
    options: [different, same]
    right: different
  - id: who
    type: observe
    view: inside
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    commands:
      - kubectl auth whoami
      - { run: kubectl config set-credentials stranger --token=nope, isQuoted: true }
      - { run: kubectl get pods --user=stranger, isQuoted: true }
    options: [nobody, admin, stranger]
    right: nobody
    checks:
      - { id: asked, request: { resource: selfsubjectreviews } }
  - id: as-another
    type: do
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    guess: guess
    ask:
      - { id: name, pattern: "[A-Za-z0-9]([-._A-Za-z0-9]{0,61}[A-Za-z0-9])?" }
    commands:
      - "kubectl get pods --as={{name}}"
    options: [unknown, forbidden]
    right: forbidden
    checks:
      - { id: refused, request: { user: "{{name}}", resource: pods, code: 403 } }
  - id: users
    type: read
    covers: [authentication]
  - id: why
    type: observe
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    files: [files/why.yaml]
    commands:
      - "kubectl auth can-i list pods --as={{name}}"
      - { run: 'kubectl create -f files/why.yaml --validate=false --as={{name}} -o "jsonpath-as-json={.status.message}"', hasButton: true }
    options: [denied, nothing]
    right: nothing
    checks:
      - { id: asked, request: { user: "{{name}}", resource: selfsubjectaccessreviews } }
  - id: gates
    type: observe
    about: { object: pods/kube-apiserver-node-1, namespace: kube-system }
    commands:
      - { run: "kubectl auth can-i create pods --as=system:kube-scheduler", shown: "" }
      - { run: "kubectl auth can-i delete pods --as=system:kube-scheduler", shown: "" }
    checks:
      - { id: verb, answer: pods/web, is: delete }
  - id: stages
    type: read
    covers: [refuses-without-rights, authorization, authentication-authorization]
  - id: recap
    type: recap
    questions:
      - { id: expired, options: [role, token], right: token }
      - { id: scenario, options: [user, request, rights], right: rights }
