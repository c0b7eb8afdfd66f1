definition:
  en: A **Deployment** manages pods through ReplicaSets. When its pod template changes, a **rolling update** gradually replaces the pods. Old ReplicaSets are kept for rollbacks.
  ko: "**디플로이먼트**(Deployment)는 레플리카셋으로 파드를 관리합니다. 파드 템플릿이 바뀌면 **롤링 업데이트**(rolling update)로 파드를 조금씩 교체하고, 이전 레플리카셋은 롤백에 대비해 남겨 둡니다."
atWork:
  en: It is the standard way to run and release stateless apps. Zero downtime also takes a readiness probe and a clean shutdown. A stuck rollout is not rolled back automatically.
  ko: 상태가 없는 앱을 실행하고 배포하는 기본 방법입니다. 무중단 배포에는 Readiness 프로브와 안전한 종료 처리도 필요합니다. 롤아웃이 멈춰도 자동으로 롤백되지는 않습니다.
file:
  name: deployment.yaml
  content: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: demo
    spec:
      replicas: 2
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
              image: nginx:1.27
commands:
  - run: kubectl apply -f deployment.yaml
    purpose: { en: Create the Deployment, ko: 디플로이먼트 생성 }
  - run: kubectl set image deployment/demo web=nginx:1.28
    purpose: { en: Update, ko: 업데이트 }
  - run: kubectl rollout status deployment/demo
    purpose: { en: Wait for the rollout, ko: 완료까지 대기 }
  - run: kubectl rollout undo deployment/demo
    purpose: { en: Roll back, ko: 롤백 }
  - run: kubectl delete -f deployment.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  ko: https://kubernetes.io/ko/docs/concepts/workloads/controllers/deployment/
