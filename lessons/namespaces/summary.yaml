definition:
  en: A **namespace** groups objects within a cluster. Names need to be unique only within it. Some kinds, such as nodes, belong to no namespace.
  ko: "**네임스페이스**(Namespace)는 한 클러스터의 오브젝트를 나누는 단위입니다. 이름은 그 안에서만 고유하면 됩니다. 노드처럼 네임스페이스에 속하지 않는 리소스도 있습니다."
atWork:
  en: Give each team or environment its own, with its own permissions and quotas. It does not block traffic, and a Service in another one is reachable at `service.namespace`.
  ko: 팀이나 환경별로 나누어 권한과 쿼터를 따로 적용할 때 씁니다. 통신은 차단되지 않으며, 다른 네임스페이스의 서비스에는 `서비스.네임스페이스`로 접속합니다.
file:
  name: namespace.yaml
  content: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: team-a
commands:
  - run: kubectl apply -f namespace.yaml
    purpose: { en: Create the namespace, ko: 네임스페이스 생성 }
  - run: kubectl create namespace scratch
    purpose: { en: Create one without a file, ko: 파일 없이 생성 }
  - run: kubectl delete namespace scratch
    purpose: { en: Delete it with its objects, ko: 안의 오브젝트까지 삭제 }
  - run: kubectl get pods -n team-a
    purpose: { en: Look in one namespace, ko: 네임스페이스를 지정해 조회 }
  - run: kubectl get pods -A
    purpose: { en: Look in all of them, ko: 모든 네임스페이스에서 조회 }
  - run: kubectl config set-context --current --namespace=team-a
    purpose: { en: Make it your default, ko: 기본 네임스페이스 변경 }
  - run: kubectl delete -f namespace.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
  - run: kubectl config set-context --current --namespace=default
    purpose: { en: Switch back, ko: 기본 네임스페이스 되돌리기 }
page:
  en: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
  ko: https://kubernetes.io/ko/docs/concepts/overview/working-with-objects/namespaces/
