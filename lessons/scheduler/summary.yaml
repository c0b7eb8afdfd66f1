definition:
  en: The **scheduler** picks a node for each new pod. It filters out the nodes that can't run it, scores the rest, and binds the pod to the best one.
  ko: "**스케줄러**(scheduler)는 새 파드를 실행할 노드를 정합니다. 조건에 맞지 않는 노드를 필터링하고, 남은 노드에 점수를 매긴 뒤, 점수가 가장 높은 노드에 파드를 바인딩합니다."
atWork:
  en: Use `nodeSelector` when a pod needs particular nodes, such as those with SSDs. If no node fits, the `FailedScheduling` event says why.
  ko: SSD가 있는 노드처럼 특정 노드가 필요할 때 `nodeSelector`를 씁니다. 맞는 노드가 없으면 `FailedScheduling` 이벤트에 이유가 나옵니다.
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
      nodeSelector:
        disk: ssd
commands:
  - run: kubectl label node node-3 disk=ssd --overwrite
    purpose: { en: Label a node, ko: 노드에 레이블 추가 }
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create the pod, ko: 파드 생성 }
  - run: kubectl describe pod demo
    purpose: { en: See its node and events, ko: 배치된 노드와 이벤트 확인 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
  - run: kubectl label node node-3 disk-
    purpose: { en: Remove the label, ko: 레이블 제거 }
page:
  en: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  ko: https://kubernetes.io/ko/docs/concepts/scheduling-eviction/kube-scheduler/
