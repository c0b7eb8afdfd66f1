definition:
  en: A **kubeconfig** file lists clusters, credentials and contexts. A **context** combines a cluster, a user and a default namespace, and kubectl uses the current one.
  ko: "**kubeconfig**는 클러스터, 자격 증명, 컨텍스트를 적은 파일입니다. **컨텍스트**(context)는 클러스터, 사용자, 기본 네임스페이스의 묶음이며, kubectl은 현재 컨텍스트로 요청을 보냅니다."
atWork:
  en: Contexts let you switch between development and production. Check the current one before you change anything, and keep the file out of Git.
  ko: 개발 클러스터와 운영 클러스터를 오갈 때 씁니다. 변경하기 전에 현재 컨텍스트를 확인하고, 이 파일은 Git에 올리지 않습니다.
commands:
  - run: kubectl config get-contexts
    purpose: { en: List contexts, ko: 컨텍스트 조회 }
  - run: kubectl config use-context drydock
    purpose: { en: Switch context, ko: 컨텍스트 전환 }
  - run: kubectl get nodes --context=harbour
    purpose: { en: Use another just once (before Clean up), ko: 이번 명령에만 지정 (실습 리소스를 지우기 전에) }
page:
  en: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
  ko: https://kubernetes.io/ko/docs/concepts/configuration/organize-cluster-access-kubeconfig/
