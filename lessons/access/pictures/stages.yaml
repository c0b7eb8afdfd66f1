grid: |
  client  .      etcd
  authn   authz  admit
boxes:
  client: { icon: user, name: { en: Invalid token, ko: 가짜 토큰 } }
  etcd: { icon: disk, name: etcd }
  authn: { icon: none, name: { en: Authentication, ko: 인증 }, note: { en: Who is it?, ko: 누구인가? } }
  authz: { icon: none, name: { en: Authorization, ko: 인가 }, note: { en: May they?, ko: 권한이 있는가? } }
  admit: { icon: none, name: { en: Admission, ko: 어드미션 }, note: { en: Is it acceptable?, ko: 내용이 괜찮은가? } }
  api: { icon: shield, name: { en: API server, ko: API 서버 }, has: [authn, authz, admit], title: bottom }
arrows:
  - { from: client, to: authn }
  - { from: authn, to: authz, type: idle }
  - { from: authz, to: admit, type: idle }
  - { from: admit, to: etcd, type: idle }
frames:
  - caption: { en: The token identifies nobody. Permissions are not even looked at., ko: 누구의 토큰인지 알 수 없습니다. 권한은 확인하지도 않습니다. }
    set: { authn: { state: error, note: "401" } }
  - caption: { en: "Mina is recognized, but no rule allows her request.", ko: 미나인 것은 확인했지만 요청을 허용하는 규칙이 없습니다. }
    set: { client: { name: { en: Mina, ko: 미나 } }, authn: { state: ok, note: mina }, authz: { state: error, note: "403" } }
    arrows: [{ from: authn, to: authz }]
  - caption: { en: "Your new pod passes all three checks, and is stored.", ko: 관리자가 만든 파드는 세 검사를 모두 통과해 저장됩니다. }
    set:
      client: { name: { en: You, ko: 나 } }
      authn: { note: { en: administrator, ko: 관리자 } }
      authz: { state: ok, note: { en: allowed, ko: 허용 } }
      admit: { state: ok, note: { en: accepted, ko: 통과 } }
    arrows: [{ from: authn, to: authz }, { from: authz, to: admit }, { from: admit, to: etcd }]
