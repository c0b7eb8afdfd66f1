definition:
  en: "A **request** is the CPU and memory that the scheduler reserves for a container. A **limit** caps what it may use: CPU is throttled, and exceeding the memory limit gets it `OOMKilled`."
  ko: "**요청**(request)은 스케줄러가 컨테이너 몫으로 잡아 두는 CPU와 메모리의 양이고, **제한**(limit)은 사용량의 상한입니다. CPU는 제한에 도달하면 스로틀링되고, 메모리는 제한을 넘으면 `OOMKilled`로 종료됩니다."
atWork:
  en: Base requests on measured usage. The scheduler counts requests, so oversized ones leave pods `Pending` even when nodes are idle.
  ko: 요청은 측정한 사용량을 바탕으로 정합니다. 스케줄러는 요청을 기준으로 계산하므로, 너무 크게 잡으면 노드가 한가해도 파드가 `Pending`에 머뭅니다.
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
            requests:
              cpu: 50m
              memory: 64Mi
            limits:
              memory: 128Mi
commands:
  - run: kubectl delete deployment sleepy --ignore-not-found
    purpose: { en: Free the CPU that the lesson has reserved, ko: 레슨에서 잡아 둔 CPU 반환 }
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create the pod, ko: 파드 생성 }
  - run: kubectl describe node node-2
    purpose: { en: See what is reserved, ko: 요청의 합계 확인 }
  - run: kubectl top nodes
    purpose: { en: See what is really used, ko: 실제 사용량 확인 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  ko: https://kubernetes.io/ko/docs/concepts/configuration/manage-resources-containers/
