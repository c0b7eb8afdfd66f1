grid: |
  pod    pod       pod
  hosts  services  forward
widths: [4, 5, 4]
boxes:
  pod: { kind: Pod, name: nslookup ledger.corp.example }
  hosts: { icon: none, name: hosts, note: { en: "your list", ko: "직접 적은 이름" }, state: active }
  services: { icon: none, name: kubernetes, note: cluster.local }
  forward: { icon: none, name: forward, note: { en: "the rest", ko: "나머지" } }
  dns: { icon: program, name: CoreDNS, has: [hosts, services, forward], title: bottom }
arrows:
  - { from: pod, to: hosts }
frames:
  - caption:
      en: "A name on your own list is answered at once."
      ko: "직접 적어 둔 이름에는 바로 응답합니다."
  - caption:
      en: "A Service's name is passed on, and answered with its cluster IP."
      ko: "서비스 이름은 다음 플러그인이 받아 클러스터 IP로 응답합니다."
    set: { pod: { name: nslookup web.shop.svc.cluster.local }, hosts: { state: normal }, services: { state: active } }
    arrows: [{ from: hosts, to: services, type: step }]
  - caption:
      en: "Any other name goes to a DNS server outside the cluster."
      ko: "그 밖의 이름은 클러스터 밖의 DNS 서버에 질의합니다."
    set: { pod: { name: nslookup example.com }, services: { state: normal }, forward: { state: active } }
    arrows: [{ from: hosts, to: services, type: step }, { from: services, to: forward, type: step }]
