definition:
  en: An **object** is a record stored in the cluster. `metadata` identifies it, you write the desired state in `spec`, and Kubernetes reports the current state in `status`.
  ko: "**오브젝트**(object)는 클러스터에 저장된 기록입니다. `metadata`로 식별하며, `spec`에는 사용자가 원하는 상태를, `status`에는 쿠버네티스가 현재 상태를 적습니다."
atWork:
  en: "Most kinds read the same way, even unfamiliar ones: look for where `status` differs from `spec`."
  ko: 처음 보는 리소스도 읽는 방법은 대개 같습니다. `spec`과 `status`가 어긋난 곳부터 찾습니다.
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
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create the object, ko: 오브젝트 생성 }
  - run: kubectl get pod demo -o yaml
    purpose: { en: Read all of it, ko: 전체 내용 조회 }
  - run: kubectl get pod demo -o "jsonpath={.status.phase}"
    purpose: { en: Read one field, ko: 필드 하나 조회 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/overview/working-with-objects/
  ko: https://kubernetes.io/ko/docs/concepts/overview/working-with-objects/
