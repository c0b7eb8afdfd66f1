definition:
  en: A rolling update moves on only as new pods become ready. A wrong **readiness probe** stalls it, while the remaining old pods keep serving.
  ko: 롤링 업데이트는 새 파드가 준비되어야 계속 진행됩니다. **Readiness 프로브**가 잘못되면 롤아웃이 멈추고, 남아 있는 이전 파드가 요청을 처리합니다.
atWork:
  en: When a rollout hangs, read the events of its newest pod. Refer to the probe's port by name, so that the number is written only once.
  ko: 롤아웃이 멈추면 새 파드의 이벤트부터 봅니다. 프로브의 포트를 이름으로 지정하면 번호를 한 곳에서만 관리할 수 있습니다.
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
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: http
commands:
  - run: kubectl apply -f pod.yaml
    purpose: { en: Probe a named port, ko: 포트 이름을 쓰는 파드 생성 }
  - run: kubectl get replicasets,pods
    purpose: { en: Find what isn't ready, ko: 준비되지 않은 파드 찾기 }
  - run: kubectl describe pod demo
    purpose: { en: Read the probe and events, ko: 프로브와 이벤트 확인 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  ko: https://kubernetes.io/ko/docs/concepts/workloads/controllers/deployment/
