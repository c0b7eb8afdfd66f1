definition:
  en: A **manifest** describes objects in YAML or JSON. Each object needs `apiVersion`, `kind` and `metadata`, and most have a `spec`.
  ko: "**매니페스트**(manifest)는 오브젝트를 YAML이나 JSON으로 기술한 파일입니다. `apiVersion`, `kind`, `metadata`는 필수이고, 대부분 `spec`도 적습니다."
atWork:
  en: Keep manifests in Git, so that changes can be reviewed and repeated on any cluster. Run `kubectl diff` before you apply a change.
  ko: 매니페스트를 Git으로 관리하면 변경을 리뷰하고 다른 클러스터에서도 재현할 수 있습니다. 변경을 적용하기 전에는 `kubectl diff`로 확인합니다.
file:
  name: deployment.yaml
  content: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: demo
    spec:
      selector:
        matchLabels:
          app: demo
      template:
        metadata:
          labels:
            app: demo
        spec:
          containers:
            - name: web
              image: nginx:1.28
commands:
  - run: kubectl explain deployment.spec
    purpose: { en: Look up fields, ko: 필드 설명 조회 }
  - run: kubectl apply -f deployment.yaml
    purpose: { en: Create or update, ko: 생성 또는 변경 }
  - run: kubectl diff -f deployment.yaml
    purpose: { en: Compare with the cluster, ko: 클러스터와 비교 }
  - run: kubectl delete -f deployment.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
  ko: https://kubernetes.io/ko/docs/tasks/manage-kubernetes-objects/declarative-config/
