grid: |
  a  b  c
boxes:
  a: { icon: disk, name: etcd-1, note: { en: rejects changes, ko: 변경 거부 }, state: warning }
  b: { icon: disk, name: etcd-2, state: gone }
  c: { icon: disk, name: etcd-3, state: gone }
  alone: { name: { en: 1 of 3, ko: 셋 중 하나 }, has: [a] }
  others: { name: { en: Powered off, ko: 전원 꺼짐 }, has: [b, c] }
arrows:
  - { from: a, to: others, type: blocked, label: { en: silence, ko: 무응답 } }
frames:
  - caption: { en: This is what you did. `etcd-1` gets no response., ko: 방금 만든 상황입니다. `etcd-1`은 응답을 받지 못합니다. }
  - caption: { en: Here only the network is cut. To `etcd-1` it looks exactly the same., ko: 이번에는 네트워크만 끊겼습니다. `etcd-1`이 보기에는 앞의 상황과 똑같습니다. }
    set:
      others: { name: { en: "2 of 3: accept changes", ko: "셋 중 둘: 변경을 받음" } }
      b: { state: ok, note: { en: leader, ko: 리더 } }
      c: { state: ok, note: { en: follower, ko: 팔로워 } }
    arrows: [{ from: b, to: c }]
