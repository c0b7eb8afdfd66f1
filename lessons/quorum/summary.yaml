definition:
  en: "A **quorum** is a majority of etcd's members: 2 of 3, or 3 of 5. Without it, no object can be changed, although running pods keep running."
  ko: "**정족수**(quorum)는 etcd 멤버의 과반수로, 3개 중 2개 또는 5개 중 3개입니다. 정족수를 잃으면 실행 중인 파드는 유지되지만 어떤 오브젝트도 변경할 수 없습니다."
atWork:
  en: For high availability, run three or five members and service them one at a time. Four tolerate no more failures than three.
  ko: 고가용성이 필요하면 멤버를 3개나 5개 두고 하나씩 점검합니다. 4개를 두어도 견딜 수 있는 장애 수는 3개일 때와 같습니다.
commands:
  - run: etcdctl member list -w table
    purpose: { en: Count the members, ko: 멤버 수 확인 }
  - run: kubectl get pods -n kube-system -l component=etcd
    purpose: { en: List etcd's pods, ko: etcd 파드 조회 }
  - run: kubectl get --raw /readyz/etcd
    purpose: { en: Check that etcd responds, ko: etcd 응답 확인 }
page:
  en: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
  ko: https://kubernetes.io/ko/docs/setup/production-environment/tools/kubeadm/ha-topology/
