definition:
  en: A **probe** is a health check run by the kubelet. When a **liveness probe** keeps failing, the container is restarted. When a **readiness probe** keeps failing, Services stop sending traffic to the pod.
  ko: 프로브는 kubelet이 수행하는 헬스 체크입니다. **Liveness 프로브**가 계속 실패하면 컨테이너가 재시작되고, **Readiness 프로브**가 계속 실패하면 서비스가 그 파드에 트래픽을 보내지 않습니다.
atWork:
  en: Give a readiness probe to every app that serves requests. Use a liveness probe only for failures that a restart fixes, such as a deadlock.
  ko: 요청을 받는 앱에는 Readiness 프로브를 둡니다. Liveness 프로브는 교착 상태처럼 재시작으로 해결되는 장애에만 씁니다.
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
          readinessProbe:
            httpGet:
              path: /
              port: 80
          livenessProbe:
            tcpSocket:
              port: 80
commands:
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create the pod, ko: 파드 생성 }
  - run: kubectl get pod demo
    purpose: { en: Check READY and RESTARTS, ko: READY와 RESTARTS 확인 }
  - run: kubectl describe pod demo
    purpose: { en: See why a probe fails, ko: 프로브 실패 원인 확인 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/pod-lifecycle/
