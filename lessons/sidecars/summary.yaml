definition:
  en: "An **init container** runs to completion before the app starts. A **sidecar** runs beside the app. Listed under `initContainers` with `restartPolicy: Always`, it starts before the app and stops after it."
  ko: "**초기화 컨테이너**(init container)는 앱이 시작하기 전에 실행을 마치고, **사이드카**(sidecar)는 앱 곁에서 계속 실행됩니다. 사이드카를 `initContainers`에 `restartPolicy: Always`로 적으면 앱보다 먼저 시작하고 나중에 종료됩니다."
atWork:
  en: Use an init container to prepare files or wait for a dependency, and a sidecar for a proxy or a log shipper. If a pod is stuck in `Init`, read that container's log with `-c`.
  ko: 파일을 준비하거나 다른 서비스를 기다릴 때는 초기화 컨테이너를, 프록시나 로그 전송에는 사이드카를 씁니다. 파드가 `Init`에 머물면 `-c`로 그 컨테이너의 로그를 읽습니다.
file:
  name: pod.yaml
  content: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: demo
    spec:
      initContainers:
        - name: prepare
          image: busybox:1.36
          command: [echo, prepared]
        - name: helper
          image: busybox:1.36
          restartPolicy: Always
          command: [sleep, infinity]
      containers:
        - name: web
          image: nginx:1.28
commands:
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create the pod, ko: 파드 생성 }
  - run: kubectl get pod demo
    purpose: { en: READY counts the app and the sidecar, ko: READY에서 앱과 사이드카 확인 }
  - run: kubectl logs demo -c prepare
    purpose: { en: Read the init container's log, ko: 초기화 컨테이너의 로그 확인 }
  - run: kubectl delete -f pod.yaml --now
    purpose: { en: Delete the example, ko: 예제 삭제 }
page: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
