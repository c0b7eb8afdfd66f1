grid: |
  dns     slice  a
  client  rules  b
route: horizontal
boxes:
  dns: { icon: program, name: DNS, note: [kubia-http, { en: = Service IP, ko: = 서비스 IP }], state: active }
  slice: { kind: EndpointSlice, note: [IP A, IP B] }
  client: { kind: Pod, name: client }
  rules: { icon: network, name: { en: Node's rules, ko: 노드의 규칙 }, note: { en: "Service IP:8080", ko: "서비스 IP:8080" } }
  a: { kind: Pod, name: kubia-a, note: IP A }
  b: { kind: Pod, name: kubia-b, note: IP B }
arrows:
  - { from: slice, to: rules, type: uses }
frames:
  - caption:
      en: The client looks up `kubia-http`. DNS returns the Service's IP.
      ko: 클라이언트가 `kubia-http`를 조회하면 DNS는 서비스의 IP를 반환합니다.
    arrows: [{ from: client, to: dns, both: true }]
  - caption:
      en: It connects to that IP. Rules on its node, made from the EndpointSlice, pick a pod.
      ko: 그 IP로 접속하면, 엔드포인트슬라이스를 보고 만든 노드의 규칙이 파드를 고릅니다.
    set: { dns: { state: normal }, rules: { state: active } }
    arrows: [{ from: client, to: rules }, { from: rules, to: b }]
  - caption:
      en: The next connection may go to another pod.
      ko: 다음 연결은 다른 파드로 갈 수 있습니다.
    arrows: [{ from: client, to: rules }, { from: rules, to: a }]
