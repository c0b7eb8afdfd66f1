apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: board
spec:
  project: default
  source:
    repoURL: /path/of/this/folder
    targetRevision: main
    path: k8s
  destination:
    server: https://kubernetes.default.svc
    namespace: gitops
  syncPolicy:
    automated:
      enabled: false
      selfHeal: true
      prune: true
