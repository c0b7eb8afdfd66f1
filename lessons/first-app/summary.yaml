definition:
  en: "A **pod** is the smallest unit that Kubernetes deploys: one or more containers that run on one node and share an IP address."
  ko: "**파드**(Pod)는 쿠버네티스의 가장 작은 배포 단위입니다. 한 노드에서 IP 주소를 공유하며 실행되는 하나 이상의 컨테이너로 이루어집니다."
atWork:
  en: Every app runs in pods, usually created by a Deployment. Create one directly for a quick test, and reach it with `kubectl port-forward`. If it doesn't start, read its events first.
  ko: 모든 앱은 파드로 실행됩니다. 보통은 디플로이먼트가 만들고, 간단히 시험할 때만 직접 만들어 `kubectl port-forward`로 접속합니다. 파드가 시작되지 않으면 이벤트부터 확인합니다.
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
  - run: kubectl run quick --image=nginx:1.28
    purpose: { en: Create a pod from an image, ko: 이미지로 파드 생성 }
  - run: kubectl delete pod quick
    purpose: { en: Delete it, ko: 파드 삭제 }
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create a pod from the file above (taught later), ko: 위의 파일로도 생성 가능(뒤에서 배움) }
  - run: kubectl get pods -o wide
    purpose: { en: "Status, IP and node", ko: "상태, IP, 노드 조회" }
  - run: kubectl describe pod demo
    purpose: { en: Details and events, ko: 상세 정보와 이벤트 확인 }
  - run: kubectl exec demo -- curl -sS localhost
    purpose: { en: Run a command inside, ko: 파드 안에서 명령 실행 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/workloads/pods/
  ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/
