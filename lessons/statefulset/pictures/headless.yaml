grid: |
  service  client
  a        b
boxes:
  service: { kind: Service, name: { en: ordinary, ko: 일반 서비스 }, note: "clusterIP: 10.96.0.20" }
  client: { icon: program, name: { en: client, ko: 클라이언트 }, note: curl web }
  a: { kind: Pod, name: web-0, note: 10.244.0.4 }
  b: { kind: Pod, name: web-1, note: 10.244.1.9 }
frames:
  - caption:
      en: "With an ordinary Service, the client has no say in which pod responds."
      ko: "일반 서비스에서는 어느 파드가 응답할지 클라이언트가 고르지 못합니다."
    arrows: [{ from: client, to: service }, { from: service, to: a }, { from: service, to: b }]
  - caption:
      en: "With a headless Service, DNS gives the pod's own IP, and the client connects to it."
      ko: "헤드리스 서비스에서는 DNS가 파드의 IP를 알려 주고, 클라이언트가 그리로 연결합니다."
    set:
      service: { name: { en: "headless: only DNS", ko: "헤드리스: DNS만 제공" }, note: web-1.web = 10.244.1.9 }
      client: { note: curl web-1.web }
      b: { state: active }
    arrows: [{ from: client, to: service, type: uses, label: { en: looks up, ko: 조회 } }, { from: client, to: b, label: { en: connects, ko: 직접 연결 } }]
