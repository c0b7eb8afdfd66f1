definition:
  en: "**Raft** is etcd's consensus algorithm. An elected leader replicates each change to its followers, and commits it once a majority of the members has stored it. If the leader fails, the others elect a new one."
  ko: "**Raft**는 etcd의 합의(consensus) 알고리즘입니다. 선출된 리더가 변경을 팔로워에 복제하고, 멤버의 과반수가 저장하면 커밋합니다. 리더에 장애가 나면 남은 멤버가 새 리더를 선출합니다."
atWork:
  en: Writes pause during an election. If the leader changes often, check the members' disk and network latency.
  ko: 리더를 선출하는 동안에는 쓰기가 멈춥니다. 리더가 자주 바뀐다면 멤버의 디스크와 네트워크 지연을 확인합니다.
commands:
  - run: etcdctl member list -w table
    purpose: { en: List the members, ko: 멤버 조회 }
  - run: etcdctl endpoint status --cluster -w table
    purpose: { en: Leader and term, ko: 리더와 임기 확인 }
page: https://etcd.io/docs/v3.6/op-guide/failures/
