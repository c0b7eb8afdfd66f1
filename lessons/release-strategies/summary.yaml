definition:
  en: A **blue-green deployment** runs two complete versions, and switches a Service from one to the other. A **canary release** gives the new version a small share of the requests first. A Deployment's own strategies are only `RollingUpdate` and `Recreate`.
  ko: "**블루-그린 배포**는 두 버전을 모두 띄워 놓고 서비스를 한 번에 전환합니다. **카나리 배포**는 요청의 일부만 새 버전에 먼저 보냅니다. 디플로이먼트 자체의 전략은 `RollingUpdate`와 `Recreate`뿐입니다."
atWork:
  en: Begin with rolling updates. Choose blue-green for a test beforehand and a fast rollback, and a canary when only real traffic can reveal the risk. Both versions must work with the same data.
  ko: 기본은 롤링 업데이트입니다. 사전 검증과 빠른 롤백이 필요하면 블루-그린을, 실제 트래픽으로만 드러나는 위험에는 카나리를 씁니다. 두 버전이 같은 데이터를 다룰 수 있어야 합니다.
commands:
  - run: kubectl create deployment demo-blue --image=nginx:1.27
    purpose: { en: Run the old version, ko: 이전 버전 실행 }
  - run: kubectl expose deployment demo-blue --name=demo --port=80
    purpose: { en: Give it a Service, ko: 서비스 연결 }
  - run: kubectl create deployment demo-green --image=nginx:1.28
    purpose: { en: Run the new one beside it, ko: 새 버전을 나란히 실행 }
  - run: kubectl rollout status deployment/demo-green
    purpose: { en: Wait until it is ready, ko: 준비될 때까지 대기 }
  - run: kubectl set selector service demo app=demo-green
    purpose: { en: Switch, ko: 전환 }
  - run: kubectl delete deployment demo-blue
    purpose: { en: Retire the old version, ko: 이전 버전 정리 }
  - run: kubectl delete service demo
    purpose: { en: Delete the Service, ko: 서비스 삭제 }
  - run: kubectl delete deployment demo-green
    purpose: { en: Delete the example, ko: 예제 삭제 }
page: https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments
