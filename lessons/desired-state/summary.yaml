definition:
  en: You declare a **desired state**. A **controller** keeps comparing it with the current state and acts on the difference. This is the control loop.
  ko: 사용자가 **원하는 상태**(desired state)를 선언하면 **컨트롤러**(controller)가 현재 상태와 계속 비교해 차이를 없앱니다. 이 과정을 컨트롤 루프라고 합니다.
atWork:
  en: If a deleted pod keeps coming back, a controller is replacing it. Change the desired state in the object that owns the pod.
  ko: 파드를 삭제해도 자꾸 다시 생긴다면 컨트롤러가 만들고 있는 것입니다. 파드를 소유한 오브젝트에서 원하는 상태를 바꿔야 합니다.
file:
  name: deployment.yaml
  content: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: demo
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: demo
      template:
        metadata:
          labels:
            app: demo
        spec:
          containers:
            - name: web
              image: nginx:1.28
commands:
  - run: kubectl apply -f deployment.yaml
    purpose: { en: Declare the desired state, ko: 원하는 상태 선언 }
  - run: kubectl get deployment demo
    purpose: { en: Compare ready and desired pods, ko: 준비된 수와 원하는 수 비교 }
  - run: kubectl describe deployment demo
    purpose: { en: See what the controller did, ko: 컨트롤러가 한 일 확인 }
  - run: kubectl delete -f deployment.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/architecture/controller/
  ko: https://kubernetes.io/ko/docs/concepts/architecture/controller/
