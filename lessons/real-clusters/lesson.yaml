id: real-clusters
namespace: real-clusters
secondCluster: harbour
steps:
  - id: guess
    type: predict
    options: [nothing, version, much]
    right: nothing
  - id: kubeconfig
    type: read
  - id: contexts
    type: observe
    commands:
      - kubectl config get-contexts
      - kubectl config use-context harbour
      - kubectl get nodes
    options: [one, three]
    right: one
  - id: same-file
    type: do
    guess: guess
    files: [files/shop.yaml]
    ask:
      - { id: copies, pattern: "[2-5]" }
    commands:
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
    checks:
      - { id: there, object: deployments.apps/shop, namespace: default, inSecondCluster: true, equals: { status.readyReplicas: "{{copies}}" } }
    keeps:
      - { id: here, absent: deployments.apps/shop }
    covers: [deployment-system-fit]
  - id: back
    type: do
    commands:
      - { run: kubectl config use-context drydock, shown: kubectl config ___ drydock }
      - { run: kubectl get deployment shop, shown: "" }
      - { run: kubectl apply -f files/shop.yaml, shown: "" }
    options: [deleted, other]
    right: other
    checks:
      - { id: here, podsOf: deployments.apps/shop, ready: "{{copies}}" }
  - id: where-clusters-come-from
    type: read
    covers: [learning-doing, eks-aks-gke, practice-environment]
  - id: choose
    type: observe
    optional: true
    questions:
      - { id: test, options: [kubeadm, kind, managed], right: kind }
      - { id: laptop, options: [managed, kubeadm, minikube], right: minikube }
      - { id: hospital, options: [kubeadm, managed, kind], right: kubeadm }
      - { id: shop, options: [managed, minikube, kubeadm], right: managed }
  - id: managed
    type: explain
    optional: true
  - id: beyond-the-lab
    type: read
  - id: recap
    type: recap
    questions:
      - { id: before, options: [version, context], right: context }
      - { id: scenario, options: [production, staging, error], right: production }
    covers: [where-read]
