definition:
  en: "**Cordoning** marks a node as unschedulable (`SchedulingDisabled`). Its pods keep running, but it takes no new ones, apart from those of DaemonSets."
  ko: "**cordon**은 노드를 스케줄링 불가(`SchedulingDisabled`)로 표시합니다. 기존 파드는 계속 실행되지만, 데몬셋의 파드를 제외한 새 파드는 배치되지 않습니다."
atWork:
  en: "`kubectl drain` also cordons a node. Always end maintenance with `kubectl uncordon`, or the node's capacity stays unused."
  ko: "`kubectl drain`도 노드를 스케줄링 불가로 만듭니다. 점검이 끝나면 `kubectl uncordon`을 실행해야 노드를 다시 쓸 수 있습니다."
commands:
  - run: kubectl cordon node-3
    purpose: { en: Stop scheduling on it, ko: 새 파드 배치 중단 }
  - run: kubectl get nodes
    purpose: { en: Look for SchedulingDisabled, ko: SchedulingDisabled 확인 }
  - run: kubectl uncordon node-3
    purpose: { en: Resume scheduling, ko: 배치 재개 }
page:
  en: https://kubernetes.io/docs/concepts/architecture/nodes/
  ko: https://kubernetes.io/ko/docs/concepts/architecture/nodes/
