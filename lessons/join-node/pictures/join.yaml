grid: |
  machine  machine
  api      manager
boxes:
  machine: { icon: machine, name: node-9, note: { en: has the token and the hash, ko: 토큰과 해시를 가짐 } }
  api: { icon: program, name: { en: API server, ko: API 서버 } }
  manager: { icon: program, name: { en: Controller manager, ko: 컨트롤러 매니저 } }
  plane: { name: { en: Control plane, ko: 컨트롤 플레인 }, has: [api, manager], title: bottom }
frames:
  - caption: { en: The cluster's CA matches the hash. Now the machine trusts the cluster., ko: 클러스터의 CA가 해시와 일치합니다. 이제 머신이 클러스터를 신뢰합니다. }
    arrows: [{ from: api, to: machine, label: { en: CA certificate, ko: CA 인증서 } }]
  - caption: { en: The token lets the machine request a certificate., ko: 머신이 토큰으로 인증하고 인증서를 요청합니다. }
    arrows: [{ from: machine, to: api, label: { en: token and CSR, ko: 토큰과 CSR } }]
  - caption: { en: The controller manager approves the request and signs the certificate., ko: 컨트롤러 매니저가 요청을 승인하고 인증서에 서명합니다. }
    arrows: [{ from: manager, to: api, label: { en: signs, ko: 서명 } }, { from: api, to: machine, label: { en: certificate, ko: 인증서 } }]
  - caption: { en: From now on the kubelet uses its own name. The token can go., ko: 이제부터 kubelet은 자기 이름으로 요청합니다. 토큰은 지워도 됩니다. }
    set: { machine: { state: ok, note: { en: has its own certificate, ko: 자기 인증서를 가짐 } } }
    arrows: [{ from: machine, to: api, label: "system:node:node-9" }]
