definition:
  en: A **security context** sets the Linux user and the privileges of a container. **Pod Security Admission** rejects pods that don't meet the level in their namespace's label.
  ko: "**시큐리티 컨텍스트**(security context)는 컨테이너의 리눅스 사용자와 권한을 정합니다. **파드 시큐리티 어드미션**(Pod Security Admission)은 네임스페이스의 레이블에 적힌 수준을 지키지 않은 파드를 거부합니다."
atWork:
  en: Run apps as a non-root user, with no capabilities and a read-only root file system. Introduce a level with `warn` before you `enforce` it.
  ko: 앱은 루트가 아닌 사용자로, 캐퍼빌리티 없이, 읽기 전용 루트 파일 시스템에서 실행합니다. 새 수준은 `warn`으로 먼저 알린 뒤 `enforce`로 강제합니다.
file:
  name: restricted.yaml
  content: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: demo
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 3000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: demo
          image: busybox:1.36
          command: [sleep, "3600"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
commands:
  - run: kubectl apply -f restricted.yaml
    purpose: { en: Create a pod that meets restricted, ko: restricted 수준에 맞는 파드 생성 }
  - run: kubectl exec demo -- id
    purpose: { en: See its user and groups, ko: 사용자와 그룹 확인 }
  - run: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite --dry-run=server
    purpose: { en: See which pods would break a level, ko: 수준에 어긋나는 파드 미리 확인 }
  - run: kubectl delete -f restricted.yaml --now
    purpose: { en: Delete the example, ko: 예제 삭제 }
page: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
