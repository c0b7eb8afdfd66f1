definition:
  en: "**OOMKilled** (exit code 137) means that the kernel killed a container for lack of memory, usually at its limit. Repeated restarts show as `CrashLoopBackOff`."
  ko: "**OOMKilled**(종료 코드 137)는 메모리가 부족해 커널이 컨테이너를 강제 종료했다는 뜻입니다. 대개 메모리 제한을 넘은 경우이며, 재시작이 반복되면 `CrashLoopBackOff`로 표시됩니다."
atWork:
  en: When an app restarts without logging an error, check its `Last State`. Then raise the limit or reduce the app's memory use.
  ko: 오류 로그 없이 앱이 재시작되면 `Last State`를 확인합니다. 메모리가 원인이면 제한을 높이거나 앱의 사용량을 줄입니다.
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
          resources:
            limits:
              memory: 200Mi
commands:
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create a pod with a limit, ko: 제한이 있는 파드 생성 }
  - run: kubectl describe pod demo
    purpose: { en: Check state and limits, ko: 상태와 제한 확인 }
  - run: kubectl set resources deployment/report --limits=memory=200Mi
    purpose: { en: Change a Deployment's limit (before Clean up), ko: 디플로이먼트의 제한 변경 (실습 리소스를 지우기 전에) }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/
  ko: https://kubernetes.io/ko/docs/tasks/configure-pod-container/assign-memory-resource/
