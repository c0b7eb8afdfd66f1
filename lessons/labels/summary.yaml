definition:
  en: A **label** is a key-value pair on an object. A **selector** picks objects by their labels, which is how Services and controllers find their pods.
  ko: "**레이블**(label)은 오브젝트에 붙이는 키와 값의 쌍이고, **셀렉터**(selector)는 레이블로 오브젝트를 고르는 조건입니다. 서비스와 컨트롤러도 셀렉터로 파드를 찾습니다."
atWork:
  en: Group objects by app, environment or version. Relabel a faulty pod to take it out of its Service while you examine it.
  ko: 오브젝트를 앱, 환경, 버전별로 묶을 때 씁니다. 문제가 있는 파드는 레이블을 바꿔 서비스에서 뺀 뒤 조사할 수 있습니다.
file:
  name: pod.yaml
  content: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: demo
      labels:
        app: demo
        env: prod
    spec:
      containers:
        - name: web
          image: nginx:1.28
commands:
  - run: kubectl apply -f pod.yaml
    purpose: { en: Create a labelled pod, ko: 레이블이 있는 파드 생성 }
  - run: kubectl get pods -l app=demo --show-labels
    purpose: { en: Select by value, ko: 값으로 선택 }
  - run: kubectl get pods -l "env in (prod,test)"
    purpose: { en: Select by a set, ko: 집합으로 선택 }
  - run: kubectl label pod demo env=test --overwrite
    purpose: { en: Change a label, ko: 레이블 변경 }
  - run: kubectl delete -f pod.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
  ko: https://kubernetes.io/ko/docs/concepts/overview/working-with-objects/labels/
