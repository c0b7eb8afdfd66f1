definition:
  en: The containers of a **pod** share its IP address and ports, and can mount the same volumes. Each has its own file system and restarts on its own.
  ko: 한 **파드**(Pod)의 컨테이너는 IP 주소와 포트를 공유하고 같은 볼륨을 마운트할 수 있습니다. 파일 시스템은 각자 따로 쓰며, 재시작도 컨테이너별로 이루어집니다.
atWork:
  en: Add a second container for a helper that must run beside the app, such as a proxy or log shipper. Parts that scale separately belong in separate pods.
  ko: 프록시나 로그 수집기처럼 앱 곁에서 실행해야 하는 보조 프로그램을 같은 파드에 둡니다. 따로 확장해야 하는 앱은 파드를 나눕니다.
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
        - name: helper
          image: busybox:1.36
          command: [sleep, "3600"]
commands:
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create the pod, ko: 파드 생성 }
  - run: kubectl exec demo -c helper -- wget -qO- localhost
    purpose: { en: Send the other container a request, ko: 같은 파드의 컨테이너에 요청 }
  - run: kubectl logs demo -c web
    purpose: { en: Read one container's log, ko: 컨테이너별 로그 확인 }
  - run: kubectl delete -f pod.yaml --now
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/workloads/pods/
  ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/
