definition:
  en: Every ready pod in the namespace that matches a Service's selector becomes an **endpoint**, no matter who created it.
  ko: 같은 네임스페이스에서 서비스의 셀렉터에 맞는 준비된 파드는 누가 만들었든 모두 **엔드포인트**(endpoint)가 됩니다.
atWork:
  en: When only some requests fail, look for one pod that differs from the rest. A more specific selector keeps test pods out.
  ko: 요청이 일부만 실패하면 나머지와 다른 파드가 섞여 있는지 봅니다. 셀렉터를 구체적으로 적으면 테스트용 파드가 섞이는 일을 막을 수 있습니다.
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
        env: prod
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
        env: prod
    spec:
      containers:
        - name: web
          image: nginx:1.28
commands:
  - run: kubectl apply -f service.yaml
    purpose: { en: Select by two labels, ko: 레이블 두 개로 선택 }
  - run: kubectl get service demo -o wide
    purpose: { en: Read the selector, ko: 셀렉터 확인 }
  - run: kubectl get pods -l app=demo,env=prod
    purpose: { en: List matching pods, ko: 일치하는 파드 조회 }
  - run: kubectl delete -f service.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  ko: https://kubernetes.io/ko/docs/tasks/debug/debug-application/debug-service/
