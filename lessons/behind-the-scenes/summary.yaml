definition:
  en: "Components cooperate through the **API server**, which stores objects in etcd. Each watches for its own work: controllers create pods, the scheduler assigns nodes, and the kubelet starts containers."
  ko: 컴포넌트는 오브젝트를 etcd에 저장하는 **API 서버**(API server)를 통해 협력합니다. 저마다 변경을 지켜보다가 컨트롤러는 파드를 만들고, 스케줄러는 노드를 정하고, kubelet은 컨테이너를 시작합니다.
atWork:
  en: "`created` only means that the object was stored. If the app doesn't come up, the last event shows how far it got."
  ko: "`created`는 오브젝트가 저장되었다는 뜻일 뿐입니다. 앱이 실행되지 않으면 마지막 이벤트를 보고 어느 단계에서 멈췄는지 찾습니다."
file:
  name: pod.yaml
  content: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: demo
    spec:
      containers:
        - name: web
          image: nginx:1.28
commands:
  - run: kubectl create -f pod.yaml -v=6
    purpose: { en: Show the HTTP requests, ko: HTTP 요청을 보면서 생성 }
  - run: kubectl events --for pod/demo
    purpose: { en: Follow what happened next, ko: 이후의 과정 확인 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/architecture/
  ko: https://kubernetes.io/ko/docs/concepts/architecture/
