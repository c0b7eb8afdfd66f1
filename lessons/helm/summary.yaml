definition:
  en: "**Helm** is a package manager for Kubernetes. It fills the templates of a **chart** with values, and installs the result as a named **release**, whose revisions it records in the cluster."
  ko: "**Helm**은 쿠버네티스의 패키지 매니저입니다. **차트**(chart)의 템플릿에 값을 채워 이름이 있는 **릴리스**(release)로 설치하고, 리비전을 클러스터에 기록합니다."
atWork:
  en: Use it to install other people's software, or one app in several environments. Keep a values file for each environment, and pass it to every upgrade.
  ko: 다른 사람이 만든 소프트웨어를 설치하거나 한 앱을 여러 환경에 배포할 때 씁니다. 환경마다 값 파일을 두고 업그레이드할 때마다 넘깁니다.
commands:
  - run: helm template demo ./files/greeter -f files/test.yaml
    purpose: { en: Preview the manifests, ko: 매니페스트 미리 보기 }
  - run: helm upgrade --install demo ./files/greeter -f files/test.yaml
    purpose: { en: Install or upgrade, ko: 설치 또는 업그레이드 }
  - run: helm get values demo --all
    purpose: { en: "Show all values, with the defaults", ko: 기본값을 포함한 모든 값 조회 }
  - run: helm get manifest demo
    purpose: { en: Show what was applied, ko: 적용된 매니페스트 조회 }
  - run: helm rollback demo 1
    purpose: { en: Return to a revision, ko: 지정한 리비전으로 롤백 }
  - run: helm uninstall demo
    purpose: { en: Delete the release, ko: 릴리스 삭제 }
page: https://helm.sh/docs/intro/using_helm/
