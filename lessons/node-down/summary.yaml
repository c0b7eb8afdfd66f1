definition:
  en: A node that stops reporting becomes `NotReady` and gets a **taint**. Its pods are **evicted** when their toleration runs out, by default after five minutes, and their controllers create replacements.
  ko: 상태 보고가 끊긴 노드는 `NotReady`가 되고 **테인트**(taint)가 붙습니다. 톨러레이션에 정한 시간(기본 5분)이 지나면 파드가 **축출**(eviction)되고, 컨트롤러가 대체할 파드를 만듭니다.
atWork:
  en: Recovery takes minutes, so spread replicas across nodes. Before planned maintenance, drain the node.
  ko: 복구에 몇 분이 걸리므로 레플리카를 여러 노드에 나누어 둡니다. 예정된 점검 전에는 노드를 드레인합니다.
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
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
commands:
  - run: drydock ssh node-1 journalctl -u kubelet -n 5
    purpose: { en: Read a kubelet's log, ko: kubelet 로그 확인 }
  - run: kubectl drain node-9 --ignore-daemonsets
    purpose: { en: Empty a node (before Clean up), ko: 노드 비우기 (실습 리소스를 지우기 전에) }
  - run: kubectl uncordon node-9
    purpose: { en: Put it back in service (before Clean up), ko: 노드 다시 사용 (실습 리소스를 지우기 전에) }
  - run: kubectl apply -f pod.yaml
    purpose: { en: Tolerate an outage for only 60 s, ko: 장애를 60초만 기다리는 파드 생성 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  ko: https://kubernetes.io/ko/docs/concepts/scheduling-eviction/taint-and-toleration/
