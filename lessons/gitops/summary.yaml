definition:
  en: In **GitOps**, a Git repository holds the desired state, and a controller such as Argo CD keeps the cluster in sync with it. An **Application** says which manifests go to which cluster.
  ko: "**GitOps**는 원하는 상태를 Git 리포지터리에 두고 Argo CD 같은 컨트롤러로 클러스터를 동기화하는 방식입니다. 어느 매니페스트를 어디에 배포할지는 **애플리케이션**(Application)에 적습니다."
atWork:
  en: Every release is a reviewed commit, and a rollback is a revert. On a real cluster, `repoURL` is your repository's URL, and the Application normally goes in the `argocd` namespace.
  ko: 커밋으로 배포하고, 커밋을 되돌려 롤백합니다. 실제 클러스터에서는 `repoURL`에 리포지터리의 URL을 적고, 애플리케이션은 보통 `argocd` 네임스페이스에 만듭니다.
file:
  name: board-app.yaml
  content: |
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
          selfHeal: true
          prune: true
commands:
  - run: kubectl apply -f board-app.yaml
    purpose: { en: Connect the repository (before Clean up), ko: 리포지터리 연결 (실습 리소스를 지우기 전에) }
  - run: kubectl get applications
    purpose: { en: Check sync and health, ko: 동기화 상태 확인 }
  - run: git revert --no-edit HEAD
    purpose: { en: Undo the last commit, ko: 마지막 커밋 되돌리기 }
  - run: kubectl delete -f board-app.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page: https://argo-cd.readthedocs.io/en/stable/
