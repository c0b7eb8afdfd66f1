grid: |
  a    b
  pod  pod
boxes:
  a: { icon: program, name: { en: A controller, ko: 컨트롤러 }, note: { en: has read version 41, ko: 버전 41을 읽음 } }
  b: { icon: user, name: { en: You, ko: 사용자 }, note: { en: have read version 41, ko: 버전 41을 읽음 } }
  pod: { kind: Pod, name: web, note: "resourceVersion: 41" }
  api: { icon: shield, name: { en: API server, ko: API 서버 }, has: [pod], title: bottom }
frames:
  - caption: { en: Both read the same version of the pod., ko: 둘이 같은 버전의 파드를 읽습니다. }
    arrows: [{ from: a, to: pod, label: GET }, { from: b, to: pod, label: GET }]
  - caption: { en: The controller saves first. The pod gets a new version., ko: 컨트롤러가 먼저 저장해 파드의 버전이 바뀝니다. }
    set: { pod: { note: "resourceVersion: 42" }, a: { state: ok, note: 200 OK } }
    arrows: [{ from: a, to: pod, label: PUT (41) }]
  - caption: { en: "Your copy lacks that change and would erase it, so it is rejected.", ko: 예전 버전을 저장하면 그 수정이 지워지므로 거부됩니다. }
    set: { b: { state: error, note: 409 Conflict } }
    arrows: [{ from: b, to: pod, type: blocked, label: PUT (41) }]
  - caption: { en: You read version 42 and repeat your edit. Both changes are kept., ko: 버전 42를 읽고 다시 고치면 두 수정이 모두 남습니다. }
    set: { b: { state: ok, note: 200 OK }, pod: { note: "resourceVersion: 43" } }
    arrows: [{ from: b, to: pod, label: PUT (42) }]
