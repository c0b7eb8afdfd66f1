definition:
  en: "**Admission control** modifies or rejects a request after authorization and before the object is stored. It doesn't apply to reads. ResourceQuotas and LimitRanges are enforced here."
  ko: "**어드미션 컨트롤**(admission control)은 인가를 통과한 요청을 저장하기 전에 수정하거나 거부하는 단계입니다. 조회에는 적용되지 않습니다. 리소스쿼터와 리밋레인지도 이 단계에서 적용됩니다."
atWork:
  en: It enforces defaults, quotas and security policies. If a Deployment is short of pods, look for rejections in its ReplicaSet's events.
  ko: 기본값, 쿼터, 보안 정책을 강제할 때 씁니다. 디플로이먼트의 파드가 모자라면 레플리카셋의 이벤트에서 거부 사유를 찾습니다.
file:
  name: quota.yaml
  content: |
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: demo
    spec:
      hard:
        pods: "20"
commands:
  - run: kubectl apply -f quota.yaml
    purpose: { en: Cap the number of pods, ko: 파드 수 제한 }
  - run: kubectl describe quota demo
    purpose: { en: Compare usage and quota, ko: 사용량과 상한 비교 }
  - run: kubectl get events --field-selector reason=FailedCreate
    purpose: { en: Find rejections, ko: 거부 사유 조회 }
  - run: kubectl delete -f quota.yaml
    purpose: { en: Delete the example, ko: 예제 삭제 }
page:
  en: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  ko: https://kubernetes.io/ko/docs/concepts/policy/resource-quotas/
