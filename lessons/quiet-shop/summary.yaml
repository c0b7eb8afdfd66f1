definition:
  en: A Service whose **selector** matches no pod's labels has no endpoints. The API server accepts it, but every connection to it fails.
  ko: 서비스의 **셀렉터**(selector)가 어느 파드의 레이블과도 맞지 않으면 엔드포인트가 비게 됩니다. 서비스는 오류 없이 생성되지만 연결은 모두 실패합니다.
atWork:
  en: When the pods are healthy but the Service doesn't respond, check its endpoints, then compare selector and labels.
  ko: 파드는 정상인데 서비스가 응답하지 않으면 엔드포인트를 확인한 뒤 셀렉터와 레이블을 비교합니다.
file:
  name: service.yaml
  content: |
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
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: demo
      labels:
        app: demo
    spec:
      containers:
        - name: web
          image: nginx:1.28
commands:
  - run: kubectl apply -f service.yaml
    purpose: { en: Create a matching pair, ko: 서비스와 파드 생성 }
  - run: kubectl describe service demo
    purpose: { en: Selector and endpoints, ko: 셀렉터와 엔드포인트 확인 }
  - run: kubectl get pods --show-labels
    purpose: { en: The pods' labels, ko: 파드의 레이블 확인 }
  - run: kubectl delete -f service.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  ko: https://kubernetes.io/ko/docs/tasks/debug/debug-application/debug-service/
