definition:
  en: "**Authentication** establishes who sent a request, and fails with `401 Unauthorized`. **Authorization** decides whether they may do it, and fails with `403 Forbidden`."
  ko: "**인증**(authentication)은 요청한 주체가 누구인지 확인하며, 실패하면 `401 Unauthorized`를 반환합니다. **인가**(authorization)는 권한이 있는지 판단하며, 실패하면 `403 Forbidden`을 반환합니다."
atWork:
  en: For a 401, check the token or certificate in your kubeconfig. For a 403, read the user, verb and resource in the message, then check the permissions.
  ko: 401이면 kubeconfig의 토큰이나 인증서를 확인합니다. 403이면 메시지에 나온 사용자, 동사, 리소스를 보고 권한을 확인합니다.
commands:
  - run: kubectl auth whoami
    purpose: { en: See who you are, ko: 현재 사용자 확인 }
  - run: kubectl auth can-i list pods
    purpose: { en: Check one permission, ko: 권한 확인 }
  - run: kubectl auth can-i --list --as=intern
    purpose: { en: Check another user, ko: 다른 사용자의 권한 조회 }
page:
  en: https://kubernetes.io/docs/concepts/security/controlling-access/
  ko: https://kubernetes.io/ko/docs/concepts/security/controlling-access/
