definition:
  en: Each tier of a web service is a Deployment with a Service, and the front end reaches the back end by its Service's name. Helm packages such manifests as a **chart**, and installs it as a **release**.
  ko: 웹 서비스의 각 계층은 디플로이먼트와 서비스로 구성하고, 프런트엔드는 서비스 이름으로 백엔드에 요청합니다. Helm은 이런 매니페스트를 **차트**(chart)로 묶어 **릴리스**(release)로 설치합니다.
atWork:
  en: Expose only the front end, and release and scale each tier separately. Use a chart to install the same app with different values in each environment.
  ko: 프런트엔드만 외부에 공개하고, 배포와 확장은 계층별로 합니다. 같은 앱을 환경마다 다른 값으로 설치할 때 차트를 씁니다.
file:
  name: backend.yaml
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
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: demo
    spec:
      selector:
        app: demo
      ports:
        - port: 80
          targetPort: 80
commands:
  - run: kubectl apply -f backend.yaml
    purpose: { en: Create one tier, ko: 계층 하나 생성 }
  - run: helm upgrade --install shop ./files/chart --set replicas=2
    purpose: { en: Install or upgrade, ko: 설치 또는 업그레이드 }
  - run: helm history shop
    purpose: { en: List revisions, ko: 리비전 조회 }
  - run: helm rollback shop
    purpose: { en: Go back one revision (before Clean up), ko: 이전 리비전으로 롤백 (실습 리소스를 지우기 전에) }
  - run: kubectl delete -f backend.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
  - run: helm uninstall shop
    purpose: { en: Delete the release, ko: 릴리스 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/access-application-cluster/connecting-frontend-backend/
  ko: https://kubernetes.io/ko/docs/tasks/access-application-cluster/connecting-frontend-backend/
