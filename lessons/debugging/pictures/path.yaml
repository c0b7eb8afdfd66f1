grid: |
  client   .  dns
  service  .  pod
widths: [2, 1, 2]
boxes:
  client: { kind: Pod, name: client, note: "curl http://shop" }
  dns: { icon: network, name: DNS, note: { en: shop = Service IP, ko: shop = 서비스 IP } }
  service: { kind: Service, name: shop, note: ["port: 80", "selector: app=shop", "targetPort: 3000"] }
  pod: { kind: Pod, name: app=shop, note: { en: "listens on port 3000", ko: "3000번 포트에서 리스닝" } }
frames:
  - caption:
      en: "The name has to resolve to the Service's IP."
      ko: "이름으로 서비스의 IP를 찾을 수 있어야 합니다."
    arrows: [{ from: client, to: dns, label: { en: "1. name", ko: "1. 이름" } }]
  - caption:
      en: "The client has to use the Service's `port`."
      ko: "요청을 보내는 포트가 서비스의 `port`와 같아야 합니다."
    set: { dns: { state: ok } }
    arrows: [{ from: client, to: service, label: 2. port }]
  - caption:
      en: "The selector has to find a ready pod."
      ko: "셀렉터에 맞는 준비된 파드가 있어야 합니다."
    set: { service: { state: ok } }
    arrows: [{ from: client, to: service }, { from: service, to: pod, type: uses, label: 3. selector }]
  - caption:
      en: "The program has to listen on the `targetPort`."
      ko: "프로그램이 `targetPort`에서 리스닝해야 합니다."
    set: { pod: { state: ok } }
    arrows: [{ from: client, to: service }, { from: service, to: pod, label: 4. targetPort }]
