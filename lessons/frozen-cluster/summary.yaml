definition:
  en: The **controller manager** runs the built-in controllers. While it is down, the API server still accepts a Deployment, but nothing creates its ReplicaSet or pods.
  ko: "**컨트롤러 매니저**(controller manager)는 기본 컨트롤러를 실행합니다. 이것이 멈추면 디플로이먼트는 저장되지만 레플리카셋과 파드가 만들어지지 않습니다."
atWork:
  en: When there is neither progress nor an error, find the first missing object, and check the component that should have created it.
  ko: 오류도 없이 아무 일도 일어나지 않으면, 어느 오브젝트부터 빠졌는지 찾고 그것을 만드는 컴포넌트를 확인합니다.
commands:
  - run: kubectl get deployments,replicasets,pods
    purpose: { en: Find what is missing, ko: 빠진 오브젝트 찾기 }
  - run: kubectl get pods -n kube-system
    purpose: { en: Check the components, ko: 컴포넌트 상태 확인 }
page:
  en: https://kubernetes.io/docs/tasks/debug/debug-cluster/
  ko: https://kubernetes.io/ko/docs/tasks/debug/debug-cluster/
