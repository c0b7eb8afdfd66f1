definition:
  en: A **Service** gives a group of pods a stable IP address and DNS name. It sends each connection to one of the ready pods that match its selector.
  ko: "**서비스**(Service)는 여러 파드에 고정된 IP 주소와 DNS 이름을 제공합니다. 들어온 연결은 셀렉터에 맞는 준비된 파드 중 하나로 전달됩니다."
atWork:
  en: Use one whenever an app connects to another. A replacement pod gets a new IP, so put the Service's name in your configuration.
  ko: 앱이 다른 앱에 요청을 보낼 때 씁니다. 파드가 교체되면 IP도 바뀌므로, 설정에는 서비스 이름을 적습니다.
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
    purpose: { en: Create a Service and a pod, ko: 서비스와 파드 생성 }
  - run: kubectl get endpointslices
    purpose: { en: List the pods behind it, ko: 연결된 파드의 주소 조회 }
  - run: kubectl exec demo -- curl -sS http://demo
    purpose: { en: Send a request by name, ko: 이름으로 요청 }
  - run: kubectl delete -f service.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/services-networking/service/
  ko: https://kubernetes.io/ko/docs/concepts/services-networking/service/
