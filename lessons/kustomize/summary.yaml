definition:
  en: "**Kustomize** builds manifests from a shared **base** and an **overlay** that holds only one environment's differences. It needs no placeholders, and is part of kubectl."
  ko: "**Kustomize**는 공통 부분인 **베이스**(base)에 환경별 차이만 적은 **오버레이**(overlay)를 더해 매니페스트를 만듭니다. 템플릿 문법이 필요 없고 kubectl에 내장되어 있습니다."
atWork:
  en: Use it to run your own app in development and production without copying its manifests. Preview every overlay after you change the base.
  ko: 매니페스트를 복사하지 않고 앱을 개발 환경과 운영 환경에 배포할 때 씁니다. 베이스를 고친 뒤에는 모든 오버레이의 결과를 확인합니다.
commands:
  - run: kubectl kustomize files/dev
    purpose: { en: Print the result, ko: 결과 미리 보기 }
  - run: kubectl apply -k files/dev
    purpose: { en: Build and apply it, ko: 빌드해서 적용 }
  - run: kubectl diff -k files/dev
    purpose: { en: Compare it with the cluster, ko: 클러스터와 비교 }
  - run: kubectl delete -k files/dev
    purpose: { en: Delete its objects, ko: 오브젝트 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
  ko: https://kubernetes.io/ko/docs/tasks/manage-kubernetes-objects/kustomization/
