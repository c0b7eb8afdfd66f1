grid: |
  mina  admin
  cert  ca
  api   api
boxes:
  mina: { icon: user, name: { en: Mina, ko: 미나 }, note: { en: a new developer, ko: 새로 온 개발자 } }
  admin: { icon: user, name: { en: Administrator, ko: 관리자 } }
  ca: { icon: key, name: { en: The cluster's CA, ko: 클러스터의 CA } }
  cert: { icon: file, name: { en: Certificate, ko: 인증서 }, note: { en: "user mina, group dev", ko: "사용자 mina, 그룹 dev" }, state: hidden }
  api: { icon: shield, name: { en: API server, ko: API 서버 } }
arrows:
  - { from: api, to: ca, type: uses, label: { en: trusts, ko: 신뢰 } }
frames:
  - caption: { en: "Mina requests a certificate, and an administrator approves.", ko: 미나가 인증서를 요청하고 관리자가 승인합니다. }
    arrows:
      - { from: mina, to: admin, type: step, label: { en: asks, ko: 요청 } }
      - { from: admin, to: ca, type: step, label: { en: approves, ko: 승인 } }
  - caption: { en: The CA signs her name and group. No account is created anywhere., ko: CA가 이름과 그룹에 서명합니다. 계정은 어디에도 생기지 않습니다. }
    set: { cert: { state: active } }
    arrows: [{ from: ca, to: cert, type: step, label: { en: signs, ko: 서명 } }]
  - caption: { en: "The API server checks the signature and the expiry date, and authenticates her as `mina`.", ko: API 서버는 서명과 유효 기간을 확인하고 `mina`로 인증합니다. }
    set: { cert: { state: ok } }
    arrows: [{ from: mina, to: cert, type: line }, { from: cert, to: api, label: { en: presented, ko: 제시 } }]
