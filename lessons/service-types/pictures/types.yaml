grid: |
  .       balancer  balancer
  .       one       two
  client  service   service
boxes:
  balancer: { icon: cloud, name: { en: "Load balancer", ko: "로드 밸런서" }, note: { en: "external IP:{{port}}", ko: "외부 IP:{{port}}" } }
  one: { kind: Node, name: node-2, note: ":31234" }
  two: { kind: Node, name: node-3, note: ":31234" }
  client: { kind: Pod, name: client }
  service: { kind: Service, name: shop, note: { en: "cluster IP:{{port}}", ko: "클러스터 IP:{{port}}" }, state: active }
arrows:
  - { from: client, to: service }
  - { from: one, to: service }
  - { from: two, to: service }
  - { from: balancer, to: one }
  - { from: balancer, to: two }
frames:
  - caption:
      en: "ClusterIP is the base: pods connect to the Service's own address."
      ko: "기본은 ClusterIP입니다. 파드는 서비스의 주소로 접속합니다."
  - caption:
      en: "NodePort adds the same port on every node."
      ko: "NodePort는 모든 노드에 같은 번호의 포트를 더합니다."
    set: { service: { state: normal }, one: { state: active }, two: { state: active } }
  - caption:
      en: "LoadBalancer adds one public address in front of the nodes."
      ko: "LoadBalancer는 노드 앞에 공개 주소 하나를 더합니다."
    set: { balancer: { state: active }, one: { state: normal }, two: { state: normal } }
  - caption:
      en: "A node fails. Users keep the same address, and connect through another node."
      ko: "노드가 죽어도 사용자가 쓰는 주소는 그대로이고, 연결은 다른 노드로 갑니다."
    set: { balancer: { state: normal }, two: { state: error, note: { en: "down", ko: "장애" } } }
    arrows: [{ from: balancer, to: two, type: idle }, { from: two, to: service, type: idle }]
