grid: |
  service  service
  stable   canary
boxes:
  service: { kind: Service, name: search, note: "selector: app=search" }
  stable: { kind: Deployment, name: { en: "Stable", ko: "안정 버전" }, note: { en: "3 pods of v1", ko: "v1 파드 3개" }, meter: 0.75 }
  canary: { kind: Deployment, name: { en: "Canary", ko: "카나리" }, note: { en: "1 pod of v2", ko: "v2 파드 1개" }, meter: 0.25 }
frames:
  - caption:
      en: "One pod in four has the new version. You watch its errors."
      ko: "파드 넷 중 하나만 새 버전으로 띄우고 오류를 지켜봅니다."
    arrows: [{ from: service, to: stable, label: 75% }, { from: service, to: canary, label: 25% }]
  - caption:
      en: "If it does well, you scale it up and the stable version down."
      ko: "문제가 없으면 카나리를 늘리고 안정 버전을 줄입니다."
    set:
      stable: { note: { en: "2 pods of v1", ko: "v1 파드 2개" }, meter: 0.5 }
      canary: { note: { en: "2 pods of v2", ko: "v2 파드 2개" }, meter: 0.5 }
    arrows: [{ from: service, to: stable, label: 50% }, { from: service, to: canary, label: 50% }]
  - caption:
      en: "Finally the stable Deployment gets the new version, and the canary is removed."
      ko: "마지막으로 안정 버전의 디플로이먼트를 새 버전으로 바꾸고 카나리를 지웁니다."
    set:
      stable: { note: { en: "4 pods of v2", ko: "v2 파드 4개" }, meter: 1 }
      canary: { note: { en: "no pods", ko: "파드 0개" }, meter: 0, state: gone }
    arrows: [{ from: service, to: stable, label: 100% }]
